package io.binnacle.base;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The directory of conformance tables and recorded data next to the repository. */
public final class SharedFolder {

    /** How a skipped test names the directory. */
    public static final String NAME = "the folder of recorded data (../shared, BINNACLE_SHARED or -Dshared.dir)";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private SharedFolder() {}

    /**
     * Resolves a file in the directory. If the directory is missing, the test is skipped with a message, or fails in
     * CI.
     */
    public static Path file(String name) {
        if (!Files.isDirectory(folder())) throw Skip.absent(NAME);
        Path file = folder().resolve(name);
        if (!Files.exists(file)) throw Skip.absent(file.toString());
        return file;
    }

    /** The repository root: the nearest enclosing directory that contains {@code .git} or {@code .ci}. */
    public static Path repository() {
        try {
            @Nullable Path at = Path.of("").toRealPath();
            while (at != null && !Files.exists(at.resolve(".git")) && !Files.exists(at.resolve(".ci"))) {
                at = at.getParent();
            }
            if (at == null) throw new AssertionError("the tests run outside of the repository");
            return at;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Path folder() {
        String property = System.getProperty("shared.dir", "");
        if (!property.isEmpty()) return Path.of(property);
        String environment = System.getenv("BINNACLE_SHARED");
        if (environment != null) return Path.of(environment);
        return repository().resolveSibling("shared");
    }

    /** Reads a JSON document from the directory. */
    public static JsonNode json(Path file) throws IOException {
        return JSON.readTree(file.toFile());
    }

    /** Reads a file with one JSON object per line. */
    public static List<JsonNode> jsonLines(String name) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        for (String line : Files.readAllLines(file(name))) rows.add(JSON.readTree(line));
        return rows;
    }

    /** The rows of a tab-separated table, without the header. */
    public static List<String[]> table(String name) throws IOException {
        List<String[]> rows = new ArrayList<>();
        List<String> lines = Files.readAllLines(file(name));
        for (String line : lines.subList(1, lines.size())) rows.add(line.split("\t", -1));
        return rows;
    }

    /** The recorded data directories that have a manifest. */
    public static List<Path> dataDirectories() throws IOException {
        try (var all = Files.list(file("golden/etcd/data"))) {
            return all.filter(directory -> Files.exists(directory.resolve("manifest.json")))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Restores the files of a recorded data directory under the target path, limited to those whose path starts with
     * the prefix.
     */
    public static void restore(Path recorded, String prefix, Path target) throws IOException {
        for (JsonNode file : json(recorded.resolve("manifest.json")).get("files")) {
            String path = file.get("path").asText();
            if (!path.startsWith(prefix) || path.endsWith("/")) continue;
            String stored = file.path("stored").asText(path);
            Path copy = target.resolve(path);
            Files.createDirectories(copy.resolveSibling("."));
            Path source = recorded.resolve("files").resolve(stored);
            if (!Files.exists(source)) source = recorded.resolve("files").resolve(stored + ".gz");
            try (InputStream raw = Files.newInputStream(source);
                    InputStream in = source.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
                Files.copy(in, copy);
            }
            try (RandomAccessFile whole = new RandomAccessFile(copy.toFile(), "rw")) {
                whole.setLength(file.get("length").asLong());
            }
        }
    }
}
