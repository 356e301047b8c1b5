package io.binnacle.io.sim;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import io.binnacle.io.PageSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;

/** Models the page cache of a disk's one database. It begins empty, and holds any number of pages. Thread-safe. */
public final class PageCacheDisk extends ForwardingDisk {
    private static final int PAGE_BYTES = 4096;

    private final Runnable miss;
    private final BitSet cached = new BitSet();
    private long fetchedPages;
    private long reads;
    private volatile int period = PageSource.COPIES;

    /** Runs {@code miss} on the thread of every read that has to wait for the disk. It may block. */
    public PageCacheDisk(Disk disk, Runnable miss) {
        super(disk);
        this.miss = miss;
    }

    /** The bytes that have been brought into the cache so far. */
    public synchronized long fetchedBytes() {
        return fetchedPages * PAGE_BYTES;
    }

    /** The calls of {@link PageSource#read} so far. */
    public synchronized long reads() {
        return reads;
    }

    public synchronized long cachedBytes() {
        return (long) cached.cardinality() * PAGE_BYTES;
    }

    public synchronized void evict(long offset, long length) {
        cached.clear(pageOf(offset), pageOf(offset + length + PAGE_BYTES - 1));
    }

    /** Begins this {@linkplain PageSource#period period} of a mapping. Until the first, pages are copies. */
    public void beginPeriod(int number) {
        period = number;
    }

    /** Brings a range into the cache, without waiting. */
    public synchronized void fetch(long offset, long length) {
        for (int page = pageOf(offset); (long) page * PAGE_BYTES < offset + length; page++) {
            if (!cached.get(page)) fetchedPages++;
            cached.set(page);
        }
    }

    private synchronized boolean has(long offset, long length) {
        return cached.previousClearBit(pageOf(offset + length - 1)) < pageOf(offset);
    }

    private static int pageOf(long offset) {
        return Math.toIntExact(offset / PAGE_BYTES);
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        return new ForwardingFile(super.open(path, how)) {
            @Override
            public PageSource pages() throws IOException {
                return new Pages(super.pages());
            }
        };
    }

    private final class Pages implements PageSource {
        private final PageSource real;

        Pages(PageSource real) {
            this.real = real;
        }

        @Override
        public ByteBuffer read(long offset, long length) throws IOException {
            if (!has(offset, length)) miss.run();
            synchronized (PageCacheDisk.this) {
                reads++;
                fetch(offset, length);
            }
            return real.read(offset, length);
        }

        @Override
        public int period() {
            return period;
        }

        @Override
        public boolean isCached(long offset, long length) {
            return has(offset, length);
        }

        @Override
        public boolean isCold() {
            return true;
        }

        @Override
        public void prefetch(long offset, long length) {
            fetch(offset, length);
        }

        @Override
        public void evict(long offset, long length) {
            PageCacheDisk.this.evict(offset, length);
        }

        @Override
        public long committedLength() {
            return real.committedLength();
        }

        @Override
        public void committedLength(long length) throws IOException {
            real.committedLength(length);
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
