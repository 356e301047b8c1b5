package io.binnacle.etcdctl;

import io.binnacle.base.command.RawText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Lines of standard input. A last line without its end is none. */
final class InputLines {
    private final InputStream in;

    InputLines(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** The next line without its end; null at the end of input. */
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
