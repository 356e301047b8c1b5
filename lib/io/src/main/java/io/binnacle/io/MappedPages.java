package io.binnacle.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Pages of a memory-mapped file. The mapping extends past the end of the file, so the file can grow without remapping
 * until that reserve is exhausted. A larger mapping is then created, and the old one is kept because readers may hold
 * slices of it. {@link #close()} unmaps them all; using a slice afterwards throws {@link IllegalStateException} instead
 * of touching unrelated memory.
 */
final class MappedPages implements PageSource {

    private static final long GRANULE_BYTES = 1L << 20;

    private final DiskFile file;
    private final int descriptor;
    private final Arena arena = Arena.ofShared();
    /** Never longer than the mapping, and never past the end of the file. */
    private volatile long committed;
    /** Updated before any committed length that requires it. */
    private volatile MemorySegment mapping;

    private boolean scattered;

    MappedPages(DiskFile file, int descriptor, long reserveBytes) throws IOException {
        this.file = file;
        this.descriptor = descriptor;
        try {
            committed = file.size();
            mapping = mapAtLeast(committed, Math.max(reserveBytes, committed));
        } catch (IOException failed) {
            arena.close();
            throw failed;
        }
    }

    /** Tries to map {@code wanted} bytes, falling back to less if the process cannot get that much address space. */
    private MemorySegment mapAtLeast(long needed, long wanted) throws IOException {
        long length = rounded(wanted);
        while (true) {
            try {
                return NativeFiles.map(descriptor, length, arena, file.path());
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
    public MemorySegment read(long offset, long length) throws IOException {
        long end = committed; // read before the mapping, which covers any length already seen
        if (offset < 0 || length < 0 || offset > end - length) throw outside(offset, length, end);
        return mapping.asSlice(offset, length);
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
        if (length > mapping.byteSize()) {
            mapping = mapAtLeast(length, length * 2);
            if (scattered) NativeFiles.scattered(mapping);
        }
        committed = length;
    }

    @Override
    public synchronized void scattered() {
        if (!arena.scope().isAlive()) return;
        scattered = true;
        NativeFiles.scattered(mapping);
    }

    @Override
    public synchronized void close() {
        if (!arena.scope().isAlive()) return;
        committed = 0;
        arena.close();
    }
}
