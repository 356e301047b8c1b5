package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.PageSource;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A disk whose pages are views of the file, as those of a mapping are. {@link SimDisk} hands out copies, which would
 * hide a writer that overwrites a page that somebody still holds. This one also records writes and syncs, and can fail
 * on demand. Only one thread may write.
 */
final class MemoryDisk extends ForwardingDisk {

    /** An operation on a file, recorded in order. */
    sealed interface Act {
        record Write(long position, Bytes bytes) implements Act {}

        record Truncate(long length) implements Act {}

        record Sync() implements Act {}
    }

    final Map<Path, Content> files = new TreeMap<>();
    final List<Act> acts = new ArrayList<>();
    /** What was read through {@link PageSource#passing}. */
    final AtomicLong passedBytes = new AtomicLong();

    private final AtomicInteger periods = new AtomicInteger();

    boolean recording;
    /** The number of writes, truncates and syncs before one fails; negative to never fail. */
    int operationsUntilFailure = -1;

    /** A file's bytes; capacity grows ahead of the length. */
    static final class Content {
        volatile byte[] bytes;
        volatile long length;

        Content(byte[] bytes) {
            this.bytes = bytes;
            this.length = bytes.length;
        }

        byte[] snapshot() {
            return Arrays.copyOf(bytes, (int) length);
        }

        void resize(long to) {
            if (to > bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.max(to, Math.min(bytes.length * 3L / 2, 1 << 30)));
            }
            if (to < length) Arrays.fill(bytes, (int) to, (int) length, (byte) 0);
            length = to;
        }
    }

    /** Bolt uses only the methods that are overridden here; any other finds an empty disk. */
    MemoryDisk() {
        super(new SimDisk(new Random(1)));
    }

    static MemoryDisk holding(Path path, byte[] bytes) {
        MemoryDisk disk = new MemoryDisk();
        disk.files.put(path, new Content(bytes.clone()));
        return disk;
    }

    byte[] bytes(Path path) throws IOException {
        return content(path).snapshot();
    }

    private Content content(Path path) throws IOException {
        Content content = files.get(path);
        if (content == null) throw new NoSuchFileException(path.toString());
        return content;
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        boolean mustExist = how == Open.READ || how == Open.WRITE;
        if (how == Open.CREATE_NEW && files.containsKey(path)) throw new FileAlreadyExistsException(path.toString());
        if (!mustExist) files.putIfAbsent(path, new Content(new byte[0]));
        if (how == Open.CREATE_OR_TRUNCATE) content(path).resize(0);
        return new MemoryFile(path, content(path));
    }

    @Override
    public boolean exists(Path path) {
        return files.containsKey(path);
    }

    @Override
    public void syncDirectory(Path directory) {}

    private void mayFail(String what) throws IOException {
        if (operationsUntilFailure == 0) throw new IOException("no space left on device: " + what);
        if (operationsUntilFailure > 0) operationsUntilFailure--;
    }

    private void record(Act act) {
        if (recording) acts.add(act);
    }

    private final class MemoryFile implements DiskFile, PageSource {
        private final Path path;
        private final Content content;
        private volatile long committed;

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
            return content.length;
        }

        @Override
        public int read(long position, ByteBuffer target) {
            int length = (int) Math.min(target.remaining(), Math.max(content.length - position, 0));
            target.put(content.bytes, (int) position, length);
            return length;
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            mayFail("write");
            byte[] bytes = new byte[source.remaining()];
            source.get(bytes);
            if (position + bytes.length > content.length) content.resize(position + bytes.length);
            System.arraycopy(bytes, 0, content.bytes, (int) position, bytes.length);
            record(new Act.Write(position, Bytes.of(bytes)));
        }

        @Override
        public void datasync() throws IOException {
            mayFail("datasync");
            record(new Act.Sync());
        }

        @Override
        public void sync() throws IOException {
            mayFail("sync");
            record(new Act.Sync());
        }

        @Override
        public void truncate(long length) throws IOException {
            mayFail("truncate");
            content.resize(length);
            record(new Act.Truncate(length));
        }

        @Override
        public void allocate(long length) throws IOException {
            if (length > content.length) truncate(length);
        }

        @Override
        public boolean tryLock(Lock lock) {
            return true;
        }

        @Override
        public PageSource pages() {
            return this;
        }

        @Override
        public ByteBuffer read(long offset, long length) throws IOException {
            if (offset < 0 || offset + length > committed) {
                throw new IOException("read of " + offset + "+" + length + " past committed length " + committed);
            }
            return ByteBuffer.wrap(content.bytes)
                    .slice((int) offset, (int) length)
                    .order(ByteOrder.LITTLE_ENDIAN);
        }

        /** A test may change the bytes under a view at any time. */
        @Override
        public int period() {
            return periods.incrementAndGet() | Integer.MIN_VALUE;
        }

        /** Spoils each buffer at the next read, as a window may. */
        @Override
        public Reader passing() {
            byte[][] held = {{}};
            return (offset, length) -> {
                ByteBuffer bytes = read(offset, length);
                passedBytes.addAndGet(length);
                Arrays.fill(held[0], (byte) -1);
                held[0] = new byte[bytes.capacity()];
                return ByteBuffer.wrap(held[0]).put(bytes).clear().order(ByteOrder.LITTLE_ENDIAN);
            };
        }

        @Override
        public long committedLength() {
            return committed;
        }

        @Override
        public void committedLength(long length) throws IOException {
            if (length > content.length) throw new IOException("committed length past the end");
            committed = length;
        }

        @Override
        public void close() {}
    }
}
