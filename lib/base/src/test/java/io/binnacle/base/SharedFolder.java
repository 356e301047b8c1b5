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

/**
 * Finds what other programs have answered or written: in the shared folder beside the repository ({@code ../shared},
 * {@code BINNACLE_SHARED} or {@code -Dshared.dir}) if that has it, or else in {@code target/recorded}, which
 * {@code bin/record} fills.
 */
public final class SharedFolder {

    /** What etcd-backup-restore and our earlier releases wrote. No pinned module builds those programs. */
    private static final List<String> UNBUILDABLE = List.of("golden/backup", "golden/released");

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private SharedFolder() {}

    /** The recorded file or directory of this name. Without it, the test is skipped with a message, or fails in CI. */
    public static Path file(String name) {
        for (Path home : List.of(folder(), repository().resolve("target/recorded"))) {
            if (Files.exists(home.resolve(name))) return home.resolve(name);
        }
        for (String part : UNBUILDABLE) {
            if (!Path.of(name).startsWith(part)) continue;
            if (Files.exists(folder().resolve(part)))
                throw Skip.absent(folder().resolve(name).toString());
            throw Skip.unbuildable("the folder of recorded data " + part + ", which cannot be built");
        }
        Path path = Path.of(name);
        Path part = path.subpath(0, Math.min(2, path.getNameCount()));
        throw Skip.absent("the folder of recorded data lacks all or some of " + part + " (run bin/prove record)");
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

    /** A file that etcd wrote. The name gives minor versions, such as 3.7, in place of the recorded releases. */
    public static Path etcd(String name) throws IOException {
        return file("golden/etcd")
                .resolve(name.replace("3.7", etcdRelease("3.7")).replace("3.6", etcdRelease("3.6")));
    }

    /** The release of this minor version that wrote the recorded files. */
    public static String etcdRelease(String minor) throws IOException {
        try (var found = Files.newDirectoryStream(file("golden/etcd/data"), "snaps-" + minor + ".*")) {
            return found.iterator().next().toString().replaceFirst(".*snaps-", "");
        }
    }

    /** Reads a recorded file, which may be kept compressed. */
    public static byte[] bytes(Path file) throws IOException {
        Path kept = Files.exists(file) ? file : Path.of(file + ".gz");
        try (InputStream raw = Files.newInputStream(kept);
                InputStream in = kept.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            return in.readAllBytes();
        }
    }

    /** Reads a JSON document from the directory. */
    public static JsonNode json(Path file) throws IOException {
        return JSON.readTree(bytes(file));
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
            Files.write(copy, bytes(recorded.resolve("files").resolve(stored)));
            try (RandomAccessFile whole = new RandomAccessFile(copy.toFile(), "rw")) {
                whole.setLength(file.get("length").asLong());
            }
        }
    }
}
