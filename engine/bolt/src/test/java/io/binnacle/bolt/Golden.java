package io.binnacle.bolt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/** Files recorded from real etcd and bbolt, in the optional shared directory. */
final class Golden {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Golden() {}

    /** The {@code golden/etcd} directory. If it is missing, the test is skipped, or fails in CI. */
    static Path etcd() {
        return SharedFolder.file("golden/etcd");
    }

    /** Reads a file, decompressing it if only {@code name.gz} exists. */
    static byte[] bytes(Path file) throws IOException {
        Path packed = file.resolveSibling(file.getFileName() + ".gz");
        try (InputStream in =
                Files.exists(file) ? Files.newInputStream(file) : new GZIPInputStream(Files.newInputStream(packed))) {
            return in.readAllBytes();
        }
    }

    static JsonNode json(Path file) throws IOException {
        return JSON.readTree(bytes(file));
    }

    static String sha256(byte[] bytes, int length) {
        MessageDigest digest = newDigest();
        digest.update(bytes, 0, length);
        return HexFormat.of().formatHex(digest.digest());
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
