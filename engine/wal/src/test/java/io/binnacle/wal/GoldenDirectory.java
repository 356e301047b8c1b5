package io.binnacle.wal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.SharedFolder;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Restores data directories from real etcd onto any disk, either intact or damaged according to a recipe. */
public final class GoldenDirectory {

    private static final ObjectMapper JSON = new ObjectMapper();

    private GoldenDirectory() {}

    /**
     * The directory of golden etcd data. If it is missing, the test is skipped, or fails where the data is required.
     */
    public static Path root() {
        return SharedFolder.file("golden/etcd");
    }

    /** Names of all data directories. */
    public static List<String> names() throws IOException {
        try (Stream<Path> directories = Files.list(root().resolve("data"))) {
            return directories
                    .map(path -> path.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Reads a data directory's JSON file, which may be compressed. */
    public static JsonNode json(String name, String file) throws IOException {
        return SharedFolder.json(root().resolve("data").resolve(name).resolve(file));
    }

    /** Whether a data directory has such a JSON file. */
    public static boolean has(String name, String file) {
        Path path = root().resolve("data").resolve(name).resolve(file);
        return Files.exists(path) || Files.exists(Path.of(path + ".gz"));
    }

    public static JsonNode parse(String text) throws IOException {
        return JSON.readTree(text);
    }

    /** Damage recipes of {@code damage/server.json}. */
    public static JsonNode damages() throws IOException {
        return SharedFolder.json(root().resolve("damage/server.json"));
    }

    /**
     * Restores the files whose path starts with {@code prefix} ("" for all) under {@code target}, with their original
     * lengths.
     */
    public static void restore(String name, Disk disk, Path target, String prefix) throws IOException {
        disk.createDirectories(target);
        for (JsonNode file : json(name, "manifest.json").get("files")) {
            String path = file.get("path").asText();
            if (!path.startsWith(prefix)) continue;
            if (path.endsWith("/")) {
                disk.createDirectories(target.resolve(path));
                continue;
            }
            Path to = target.resolve(path);
            disk.createDirectories(Objects.requireNonNull(to.getParent()));
            String stored = file.path("stored").asText(path);
            byte[] content = SharedFolder.bytes(
                    root().resolve("data").resolve(name).resolve("files").resolve(stored));
            try (DiskFile out = disk.open(to, Disk.Open.CREATE_OR_TRUNCATE)) {
                out.write(0, ByteBuffer.wrap(content));
                out.truncate(file.get("length").asLong());
            }
            disk.chmod(to, Integer.parseInt(file.get("mode").asText(), 8));
        }
    }

    /** Applies a damage recipe's edits. */
    public static void damage(JsonNode edits, Disk disk, Path target) throws IOException {
        for (JsonNode edit : edits) {
            Path path = target.resolve(edit.get("file").asText());
            String op = edit.get("op").asText();
            if (op.equals("delete")) {
                disk.delete(path);
                continue;
            }
            try (DiskFile file =
                    disk.open(path, op.equals("create") ? Disk.Open.CREATE_OR_TRUNCATE : Disk.Open.WRITE)) {
                long offset = edit.path("offset").asLong();
                switch (op) {
                    case "truncate" -> file.truncate(edit.get("length").asLong());
                    case "zero" ->
                        file.write(
                                offset, ByteBuffer.allocate(edit.get("length").asInt()));
                    case "write" ->
                        file.write(
                                offset,
                                ByteBuffer.wrap(HexFormat.of()
                                        .parseHex(edit.get("bytes").asText())));
                    case "xor" -> {
                        ByteBuffer one = ByteBuffer.allocate(1);
                        file.read(offset, one);
                        one.put(0, (byte) (one.get(0) ^ edit.get("mask").asInt()));
                        file.write(offset, one.flip());
                    }
                    case "create" -> create(edit, disk, target, file);
                    default -> throw new IllegalArgumentException(op);
                }
            }
        }
    }

    private static void create(JsonNode edit, Disk disk, Path target, DiskFile file) throws IOException {
        if (edit.hasNonNull("copyOf")) {
            Path source = target.resolve(edit.get("copyOf").asText());
            file.write(0, disk.read(source, Integer.MAX_VALUE).asByteBuffer());
        } else if (edit.hasNonNull("bytes")) {
            file.write(
                    0, ByteBuffer.wrap(HexFormat.of().parseHex(edit.get("bytes").asText())));
        }
    }
}
