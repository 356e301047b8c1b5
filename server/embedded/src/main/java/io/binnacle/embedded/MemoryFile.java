package io.binnacle.embedded;

import io.binnacle.io.DiskFile;
import io.binnacle.io.PageSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** An open file of a {@link MemoryDisk}. Thread-safe. */
final class MemoryFile implements DiskFile {

    private static final int BLOCK = 4096;
    private static final byte[] ZEROS = new byte[BLOCK];

    /** A file, apart from its names. Guarded by its own lock. */
    static final class Content {
        /** Stands for the time of creation. */
        final long created;
        /** Only those that are not all zeros. None ever changes, so readers share them. */
        private final Map<Long, byte[]> blocks = new HashMap<>();

        private final Map<MemoryFile, Lock> locks = new HashMap<>();
        private long length;

        Content(long created) {
            this.created = created;
        }

        private byte[] blockAt(long position) {
            return blocks.getOrDefault(position / BLOCK, ZEROS);
        }
    }

    private final Path path;
    private final Content content;

    MemoryFile(Path path, Content content) {
        this.path = path;
        this.content = content;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public long size() {
        synchronized (content) {
            return content.length;
        }
    }

    @Override
    public int read(long position, ByteBuffer target) {
        synchronized (content) {
            long at = position;
            while (target.hasRemaining() && at < content.length) {
                int within = (int) (at % BLOCK);
                int count = (int) Math.min(Math.min(BLOCK - within, target.remaining()), content.length - at);
                target.put(content.blockAt(at), within, count);
                at += count;
            }
            return (int) (at - position);
        }
    }

    @Override
    public void write(long position, ByteBuffer source) {
        synchronized (content) {
            for (long at = position; source.hasRemaining(); content.length = Math.max(content.length, at)) {
                int within = (int) (at % BLOCK);
                int count = Math.min(BLOCK - within, source.remaining());
                byte[] block = content.blockAt(at).clone();
                source.get(block, within, count);
                content.blocks.compute(at / BLOCK, (number, old) -> Arrays.equals(block, ZEROS) ? null : block);
                at += count;
            }
        }
    }

    @Override
    public void datasync() {}

    @Override
    public void sync() {}

    @Override
    public void truncate(long length) {
        synchronized (content) {
            write(length, ByteBuffer.wrap(ZEROS, 0, BLOCK - (int) (length % BLOCK)));
            content.blocks.keySet().removeIf(number -> number > length / BLOCK);
            content.length = length;
        }
    }

    @Override
    public void allocate(long length) {
        if (length > size()) truncate(length);
    }

    @Override
    public boolean tryLock(Lock lock) {
        synchronized (content) {
            for (Map.Entry<MemoryFile, Lock> held : content.locks.entrySet()) {
                boolean shared = lock == Lock.FLOCK_SHARED && held.getValue() == lock;
                if (!shared && !equals(held.getKey())) return false;
            }
            content.locks.put(this, lock);
            return true;
        }
    }

    @Override
    public PageSource pages() {
        return new Pages();
    }

    @Override
    public void close() {
        synchronized (content) {
            content.locks.remove(this);
        }
    }

    private final class Pages implements PageSource {
        private volatile long committed = size();

        @Override
        public ByteBuffer read(long offset, long length) throws IOException {
            if (offset + length > committed) throw new IOException("read " + path + ": past the committed length");
            ByteBuffer bytes;
            if (offset % BLOCK == 0 && length == BLOCK) {
                synchronized (content) {
                    bytes = ByteBuffer.wrap(content.blockAt(offset));
                }
            } else {
                bytes = ByteBuffer.allocate(Math.toIntExact(length));
                MemoryFile.this.read(offset, bytes.duplicate());
            }
            return bytes.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
        }

        @Override
        public long committedLength() {
            return committed;
        }

        @Override
        public void committedLength(long length) {
            committed = length;
        }

        @Override
        public void close() {}
    }
}
