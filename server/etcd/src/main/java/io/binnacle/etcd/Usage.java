package io.binnacle.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** What {@code --help} shows: etcd's own texts, which scripts and people know. They lie beside this class. */
final class Usage {

    private Usage() {}

    /** How the program is called; shown after an error of syntax too. */
    static String block() {
        return text("usage.txt");
    }

    /** All flags with their defaults. */
    static String flags() {
        return text("flags.txt");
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
