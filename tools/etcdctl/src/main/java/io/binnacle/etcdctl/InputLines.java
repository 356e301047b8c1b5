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
        try {
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) return null;
                line.write(next);
            }
            return RawText.of(line.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("standard input", e);
        }
    }
}
