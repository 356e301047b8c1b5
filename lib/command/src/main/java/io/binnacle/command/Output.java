package io.binnacle.command;

import io.binnacle.base.text.RawText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** A program's standard output or error, buffered until {@link #flush}. Thread-safe. */
public final class Output {
    /** Thrown when the reader has closed the pipe. The program exits silently, as if killed by SIGPIPE. */
    public static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Closed(IOException cause) {
            super(cause);
        }
    }

    private final OutputStream stream;

    public Output(OutputStream stream) {
        this.stream = new BufferedOutputStream(stream, 1 << 14);
    }

    public Output print(String text) {
        return write(RawText.bytes(text));
    }

    public Output line(String text) {
        return print(text + "\n");
    }

    public synchronized Output write(byte[] bytes) {
        try {
            stream.write(bytes);
            return this;
        } catch (IOException e) {
            throw new Closed(e);
        }
    }

    public synchronized void flush() {
        try {
            stream.flush();
        } catch (IOException e) {
            throw new Closed(e);
        }
    }
}
