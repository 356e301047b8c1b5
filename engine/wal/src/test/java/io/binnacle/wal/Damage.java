package io.binnacle.wal;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** Damages a restored data directory as a recipe of {@code damage/server.json} says. */
final class Damage {
    private Damage() {}

    static void apply(JsonNode edits, Path directory) throws IOException {
        for (JsonNode edit : edits) {
            Path path = directory.resolve(edit.get("file").asText());
            if (edit.get("op").asText().equals("delete")) {
                Files.delete(path);
            } else if (edit.hasNonNull("copyOf")) {
                Files.write(
                        path,
                        Files.readAllBytes(directory.resolve(edit.get("copyOf").asText())));
            } else {
                change(edit, path);
            }
        }
    }

    /** Whether opening has cut a torn record off the log's end. */
    static boolean wasRepaired(Wal wal) {
        return String.valueOf(wal.discarded()).contains("a copy is in");
    }

    private static void change(JsonNode edit, Path path) throws IOException {
        long offset = edit.path("offset").asLong();
        byte[] bytes = HexFormat.of().parseHex(edit.path("bytes").asText(""));
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            switch (edit.get("op").asText()) {
                case "truncate" -> file.setLength(edit.get("length").asLong());
                case "zero" -> file.write(new byte[edit.get("length").asInt()]);
                case "write" -> file.write(bytes);
                case "create" -> Files.write(path, bytes);
                case "xor" -> {
                    int before = file.read();
                    file.seek(offset);
                    file.write(before ^ edit.get("mask").asInt());
                }
                default -> throw new IllegalArgumentException(edit.toString());
            }
        }
    }
}
