package io.binnacle.io;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a large file and syncs it after every step. Left alone, Linux would write hundreds of megabytes at once, and
 * the syncs of a member on the same disk would wait behind them. The last, partial step is not synced. Not thread-safe.
 */
public final class GradualOutput extends OutputStream {
    /** Takes an SSD about as long as a member's own commits. */
    public static final int STEP_BYTES = 1 << 20;

    private final FileChannel file;
    private final int stepBytes;
    private int unsyncedBytes;

    /** Takes ownership of the file, and writes at its position. */
    public GradualOutput(FileChannel file, int stepBytes) {
        this.file = file;
        this.stepBytes = stepBytes;
    }

    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int written =
                    file.write(bytes.slice(bytes.position(), Math.min(bytes.remaining(), stepBytes - unsyncedBytes)));
            bytes.position(bytes.position() + written);
            unsyncedBytes += written;
            if (unsyncedBytes == stepBytes) {
                file.force(false);
                unsyncedBytes = 0;
            }
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void write(int value) throws IOException {
        write(ByteBuffer.wrap(new byte[] {(byte) value}));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
