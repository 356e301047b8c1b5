package io.binnacle.etcd;

import io.binnacle.etcd.flags.OwnFlags;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The {@code --help} output. It begins with etcd's text, which users and scripts expect, stored as resources next to
 * this class.
 */
final class Usage {

    private Usage() {}

    /** The usage synopsis; also shown after a syntax error. */
    static String block() {
        return text("usage.txt");
    }

    /** All flags with their defaults: etcd's, then ours. */
    static String flags() {
        return text("flags.txt") + OwnFlags.help();
    }

    private static String text(String name) {
        try (InputStream in = Usage.class.getResourceAsStream(name)) {
            if (in == null) throw new IllegalStateException("no " + name + " beside " + Usage.class);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
