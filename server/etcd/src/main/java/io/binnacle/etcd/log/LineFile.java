package io.binnacle.etcd.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * Appends lines to a file. After a failed write, it reopens the file and terminates any partial line so that the next
 * line starts cleanly.
 */
final class LineFile implements LineOutput {

    /** Opens the file for appending. */
    interface Opener {
        FileChannel open() throws IOException;
    }

    private final Opener opener;
    private @Nullable FileChannel channel;
    private boolean torn;

    private LineFile(Opener opener, FileChannel channel) {
        this.opener = opener;
        this.channel = channel;
    }

    static LineFile open(Opener opener) throws IOException {
        return new LineFile(opener, opener.open());
    }

    @Override
    public void write(byte[] line) throws IOException {
        FileChannel open = channel == null ? opener.open() : channel;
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

    /** The file size in bytes; 0 if the file is not open. */
    long bytes() throws IOException {
        return channel == null ? 0 : channel.size();
    }

    /** Switches to the file currently at the path. If that cannot be opened, the old file stays in use. */
    void reopen() throws IOException {
        FileChannel next = opener.open();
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
