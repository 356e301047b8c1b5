package io.binnacle.etcdutl;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.PageSource;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * A disk that presents a truncated file as if it were zero-padded to its original length. Nothing is copied or written.
 */
final class LostEnd implements Disk {
    private final Disk disk;
    private final long wholeBytes;
    private volatile boolean missed;

    /** Files on this disk appear to have the given size. */
    LostEnd(Disk disk, long wholeBytes) {
        this.disk = disk;
        this.wholeBytes = wholeBytes;
    }

    /** Whether any missing page was requested. */
    boolean missed() {
        return missed;
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        return new Whole(disk.open(path, how));
    }

    private final class Whole implements DiskFile {
        private final DiskFile file;

        Whole(DiskFile file) {
            this.file = file;
        }

        @Override
        public long size() {
            return wholeBytes;
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            int wanted = (int) Math.min(target.remaining(), Math.max(0, wholeBytes - position));
            int read = file.read(position, target);
            target.put(new byte[wanted - read]);
            return wanted;
        }

        @Override
        public PageSource pages() throws IOException {
            return new WholePages(file.pages(), file.size());
        }

        @Override
        public Path path() {
            return file.path();
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            file.write(position, source);
        }

        @Override
        public void datasync() throws IOException {
            file.datasync();
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void truncate(long length) throws IOException {
            file.truncate(length);
        }

        @Override
        public void allocate(long length) throws IOException {
            file.allocate(length);
        }

        @Override
        public boolean tryLock(Lock lock) throws IOException {
            return file.tryLock(lock);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** A page source whose trailing pages may be missing. */
    private final class WholePages implements PageSource {
        private final PageSource pages;
        private final long bytes;
        private long committed = wholeBytes;

        WholePages(PageSource pages, long bytes) {
            this.pages = pages;
            this.bytes = bytes;
        }

        @Override
        public MemorySegment read(long offset, long length) throws IOException {
            if (offset < 0 || length < 0 || offset > committed - length) {
                throw new IOException(length + " bytes at " + offset + " reach past " + committed);
            }
            if (offset + length <= bytes) return pages.read(offset, length);
            missed = true;
            MemorySegment mended = MemorySegment.ofArray(new byte[Math.toIntExact(length)]);
            long left = Math.max(0, bytes - offset);
            return mended.copyFrom(left == 0 ? MemorySegment.NULL : pages.read(offset, left))
                    .asReadOnly();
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
        public void close() throws IOException {
            pages.close();
        }
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return disk.isDirectory(path);
    }

    @Override
    public long size(Path path) throws IOException {
        return disk.size(path);
    }

    @Override
    public Object fileKey(Path path) throws IOException {
        return disk.fileKey(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public void chmod(Path path, int mode) throws IOException {
        disk.chmod(path, mode);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void deleteTree(Path directory) throws IOException {
        disk.deleteTree(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }
}
