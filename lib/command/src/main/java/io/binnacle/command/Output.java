package io.binnacle.command;

import io.binnacle.base.FileFault;
import io.binnacle.base.text.RawText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;

/** A program's standard output or error, buffered until {@link #flush}. Thread-safe. */
public final class Output {
    /** Thrown when a write fails, which ends the program. */
    public static final class Closed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean brokenPipe;

        Closed(IOException cause) {
            super(FileFault.reason(cause), cause);
            brokenPipe = "Broken pipe".equals(cause.getMessage())
                    || localBrokenPipe().equals(cause.getMessage());
        }

        /** Whether the reader has closed the pipe, which is no fault. */
        boolean isBrokenPipe() {
            return brokenPipe;
        }

        /** The JDK gives no error number, and words the error in the host's language. */
        private static String localBrokenPipe() {
            try {
                Pipe pipe = Pipe.open();
                try (Pipe.SinkChannel sink = pipe.sink()) {
                    pipe.source().close();
                    sink.write(ByteBuffer.allocate(1));
                }
                return "";
            } catch (IOException broken) {
                return String.valueOf(broken.getMessage());
            }
        }
    }

    private final OutputStream stream;
    private boolean lossy;

    public Output(OutputStream stream) {
        this.stream = new BufferedOutputStream(stream, 1 << 14);
    }

    /** Makes only a broken pipe end the program, as in etcd's tools, which go on when the disk is full. */
    public synchronized void tolerateLoss() {
        lossy = true;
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
        } catch (IOException e) {
            failed(e);
        }
        return this;
    }

    public synchronized void flush() {
        try {
            stream.flush();
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(IOException cause) {
        Closed closed = new Closed(cause);
        if (!lossy || closed.isBrokenPipe()) throw closed;
    }
}
