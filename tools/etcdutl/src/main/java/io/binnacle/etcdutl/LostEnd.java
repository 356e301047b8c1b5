package io.binnacle.etcdutl;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import io.binnacle.io.PageSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A disk that presents a truncated file as if it were zero-padded to its original length. Nothing is copied or written.
 */
final class LostEnd extends ForwardingDisk {

    private final long wholeBytes;
    private volatile boolean missed;

    /** Files on this disk appear to have the given size. */
    LostEnd(Disk disk, long wholeBytes) {
        super(disk);
        this.wholeBytes = wholeBytes;
    }

    /** Whether any missing page was requested. */
    boolean missed() {
        return missed;
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        return new Whole(super.open(path, how));
    }

    private final class Whole extends ForwardingFile {

        Whole(DiskFile file) {
            super(file);
        }

        @Override
        public long size() {
            return wholeBytes;
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            int wanted = (int) Math.min(target.remaining(), Math.max(0, wholeBytes - position));
            int read = super.read(position, target);
            target.put(new byte[wanted - read]);
            return wanted;
        }

        @Override
        public PageSource pages() throws IOException {
            return new WholePages(super.pages(), super.size());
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
        public ByteBuffer read(long offset, long length) throws IOException {
            if (offset < 0 || length < 0 || offset > committed - length) {
                throw new IOException(length + " bytes at " + offset + " extend past " + committed);
            }
            if (offset + length <= bytes) return pages.read(offset, length);
            missed = true;
            ByteBuffer mended = ByteBuffer.allocate(Math.toIntExact(length)).order(ByteOrder.LITTLE_ENDIAN);
            int left = (int) Math.max(0, bytes - offset);
            return left == 0 ? mended : mended.put(0, pages.read(offset, left), 0, left);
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
}
