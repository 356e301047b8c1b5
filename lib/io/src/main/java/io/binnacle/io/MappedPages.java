package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Pages of a memory-mapped file. The mapping extends past the end of the file, so the file can grow without remapping
 * until that reserve is exhausted. A larger mapping is then created, and the old one is kept because readers may hold
 * slices of it. {@link #close()} unmaps them all; using a slice afterwards throws {@link IllegalStateException} instead
 * of touching unrelated memory.
 */
final class MappedPages implements PageSource {

    private static final long GRANULE_BYTES = 1L << 20;
    /** A buffer holds less than 2 GiB. With one at every GiB, any range up to nearly that size lies within one. */
    private static final int WINDOW_STEP_BYTES = 1 << 30;

    /** A period is 0.27 s: far shorter than a page stays cached after its use, and long enough to spare hot pages. */
    private static final int PERIOD_SHIFT = 28;

    private final DiskFile file;
    private final NativeMappings mappings; // changed only under the monitor
    private final Residency residency;
    /** Never longer than the mapping, and never past the end of the file. */
    private volatile long committed;
    /** The newest mapping. Updated before any committed length that requires it. */
    @SuppressWarnings("VolatileArrayField") // replaced whole, never changed
    private volatile ByteBuffer[] windows;

    private volatile boolean scattered;

    MappedPages(DiskFile file, int descriptor, long reserveBytes) throws IOException {
        this.file = file;
        this.mappings = new NativeMappings(descriptor, file.path());
        this.residency = new Residency(mappings);
        try {
            committed = file.size();
            residency.cover(committed);
            windows = mapAtLeast(committed, Math.max(reserveBytes, committed));
        } catch (IOException failed) {
            mappings.close();
            throw failed;
        }
    }

    /** Tries to map {@code wanted} bytes, falling back to less if the process cannot get that much address space. */
    private ByteBuffer[] mapAtLeast(long needed, long wanted) throws IOException {
        long length = rounded(wanted);
        while (true) {
            try {
                return mappings.map(length, WINDOW_STEP_BYTES);
            } catch (IOException refused) {
                if (length == rounded(needed)) throw refused;
                length = rounded(Math.max(needed, length / 2));
            }
        }
    }

    private static long rounded(long length) {
        return (Math.max(length, 1) + GRANULE_BYTES - 1) / GRANULE_BYTES * GRANULE_BYTES;
    }

    @Override
    public ByteBuffer read(long offset, long length) throws IOException {
        ByteBuffer range = readAgain(offset, length);
        if (scattered && !residency.has(offset, length)) load(offset, length);
        return range;
    }

    @Override
    public int period() {
        return (int) (System.nanoTime() >>> PERIOD_SHIFT) | Integer.MIN_VALUE;
    }

    @Override
    public ByteBuffer readAgain(long offset, long length) throws IOException {
        // The length is read before the mapping, which covers any length already seen.
        if (!isInside(offset, length)) throw outside(offset, length, committed);
        ByteBuffer window = windows[(int) (offset / WINDOW_STEP_BYTES)];
        int within = (int) (offset % WINDOW_STEP_BYTES);
        if (length > window.capacity() - within) {
            throw new IOException("read " + file.path() + ": " + length + " bytes is too large for one read");
        }
        return window.slice(within, (int) length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Waits for the disk in a system call. A page fault in Java code would read one page at a time, and hold up every
     * thread if the collector wanted to run meanwhile.
     */
    private void load(long offset, long length) {
        mappings.prefetch(offset, length);
        if (Thread.currentThread().isVirtual()) Offload.pause(); // others on this carrier can begin their reads
        mappings.populate(offset, length);
    }

    /** Goes past the mapping, so the kernel reads ahead, and lets go of these pages before those that are in use. */
    @Override
    public void copy(long offset, ByteBuffer target) throws IOException {
        int length = target.remaining();
        if (!isInside(offset, length) || file.read(offset, target) < length) throw outside(offset, length, committed);
    }

    @Override
    public boolean isCached(long offset, long length) {
        return !isInside(offset, length) || residency.has(offset, length);
    }

    @Override
    public boolean isCold() {
        return residency.isCold();
    }

    @Override
    public void prefetch(long offset, long length) {
        if (isInside(offset, length)) mappings.prefetch(offset, length);
    }

    /** Holds the monitor, because after {@link #close} the addresses could belong to other memory. */
    @Override
    public synchronized void evict(long offset, long length) {
        if (!mappings.isOpen() || !isInside(offset, length)) return;
        mappings.evict(offset, length);
        residency.forget(offset, length);
    }

    private boolean isInside(long offset, long length) {
        return offset >= 0 && length >= 0 && offset <= committed - length;
    }

    private IOException outside(long offset, long length, long end) {
        return new IOException("read " + file.path() + ": " + length + " bytes at " + offset
                + " extend past the committed length " + end);
    }

    @Override
    public long committedLength() {
        return committed;
    }

    @Override
    public synchronized void committedLength(long length) throws IOException {
        long size = file.size();
        if (length < 0 || length > size) {
            throw new IOException(
                    "commit " + file.path() + ": invalid length " + length + " for a file of " + size + " bytes");
        }
        if (length > mappings.length()) {
            windows = mapAtLeast(length, length * 2);
            if (scattered) mappings.scattered();
        }
        residency.cover(length);
        committed = length;
    }

    @Override
    public synchronized void scattered() {
        if (!mappings.isOpen()) return;
        scattered = true;
        mappings.scattered();
    }

    @Override
    public synchronized void close() {
        if (!mappings.isOpen()) return;
        committed = 0;
        mappings.close();
    }
}
