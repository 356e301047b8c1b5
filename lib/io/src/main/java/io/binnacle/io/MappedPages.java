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

    private final DiskFile file;
    private final NativeMappings mappings; // guarded by this
    /** Never longer than the mapping, and never past the end of the file. */
    private volatile long committed;
    /** The newest mapping. Updated before any committed length that requires it. */
    @SuppressWarnings("VolatileArrayField") // replaced whole, never changed
    private volatile ByteBuffer[] windows;

    private boolean scattered;

    MappedPages(DiskFile file, int descriptor, long reserveBytes) throws IOException {
        this.file = file;
        this.mappings = new NativeMappings(descriptor, file.path());
        try {
            committed = file.size();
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
        long end = committed; // read before the mapping, which covers any length already seen
        if (offset < 0 || length < 0 || offset > end - length) throw outside(offset, length, end);
        ByteBuffer window = windows[(int) (offset / WINDOW_STEP_BYTES)];
        int within = (int) (offset % WINDOW_STEP_BYTES);
        if (length > window.capacity() - within) {
            throw new IOException("read " + file.path() + ": " + length + " bytes is too large for one read");
        }
        return window.slice(within, (int) length).order(ByteOrder.LITTLE_ENDIAN);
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
