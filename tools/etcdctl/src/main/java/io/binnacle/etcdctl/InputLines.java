package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Reads lines from standard input. An unterminated final line is discarded. */
final class InputLines {
    private final InputStream in;

    InputLines(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** The next line without its terminator; null at the end of input. */
    @Nullable
    String next() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        return read(in, line) ? RawText.of(line.toByteArray()) : null;
    }

    /** Copies a line without its terminator, and reads no further. Returns false if the input ended before one. */
    static boolean read(InputStream in, ByteArrayOutputStream line) {
        try {
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) return false;
                line.write(next);
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("standard input", e);
        }
    }
}
