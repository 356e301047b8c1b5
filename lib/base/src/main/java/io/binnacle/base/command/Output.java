package io.binnacle.base.command;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Standard output or error of a program. What is written stays in a buffer until {@link #flush}. Any thread. */
public final class Output {
    /** The reader has closed the pipe; the program ends silently, as if killed by SIGPIPE. */
    public static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Closed(IOException cause) {
            super(cause);
        }
    }

    private final OutputStream stream;

    /** Writes to this stream. */
    public Output(OutputStream stream) {
        this.stream = new BufferedOutputStream(stream, 1 << 14);
    }

    /** Writes a text. */
    public Output print(String text) {
        return write(RawText.bytes(text));
    }

    /** Writes a text and the end of the line. */
    public Output line(String text) {
        return print(text + "\n");
    }

    /** Writes bytes as they are. */
    public synchronized Output write(byte[] bytes) {
        try {
            stream.write(bytes);
            return this;
        } catch (IOException e) {
            throw new Closed(e);
        }
    }

    /** Hands everything to the system. */
    public synchronized void flush() {
        try {
            stream.flush();
        } catch (IOException e) {
            throw new Closed(e);
        }
    }
}
