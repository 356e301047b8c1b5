package io.binnacle.etcd.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * A file that lines are appended to. After a write that failed it is opened anew, and a line of which only a part was
 * written is ended, so that the next one stands alone.
 */
final class LineFile implements LineOutput {

    /** Opens the file to append to it. */
    interface Opening {
        FileChannel open() throws IOException;
    }

    private final Opening opening;
    private @Nullable FileChannel channel;
    private boolean torn;

    private LineFile(Opening opening, FileChannel channel) {
        this.opening = opening;
        this.channel = channel;
    }

    static LineFile open(Opening opening) throws IOException {
        return new LineFile(opening, opening.open());
    }

    @Override
    public void write(byte[] line) throws IOException {
        FileChannel open = channel == null ? opening.open() : channel;
        channel = open;
        if (torn) {
            writeAll(open, new byte[] {'\n'});
            torn = false;
        }
        writeAll(open, line);
    }

    private void writeAll(FileChannel open, byte[] bytes) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        boolean done = false;
        try {
            while (rest.hasRemaining()) open.write(rest);
            done = true;
        } finally {
            if (!done) {
                torn |= rest.position() > 0;
                channel = null;
                open.close();
            }
        }
    }

    /** What the file holds; 0 where it cannot be opened. */
    long bytes() throws IOException {
        return channel == null ? 0 : channel.size();
    }

    /** Goes on in the file that is under the name by then; the old one stays in use if there can be none. */
    void reopen() throws IOException {
        FileChannel next = opening.open();
        FileChannel before = channel;
        channel = next;
        torn = false;
        if (before != null) before.close();
    }

    @Override
    public void close() throws IOException {
        if (channel != null) channel.close();
    }
}
