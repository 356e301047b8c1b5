package io.binnacle.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The mappings of one file, which end together. Shown as buffers, so that readers need no foreign memory API. */
final class NativeMappings {

    /** The size of the kernel's pages. */
    static final int PAGE_BYTES = NativeCalls.pageBytes();

    /** Linux cuts a request to read ahead down to the disk's own limit, which is usually at least this. */
    private static final long PREFETCH_BYTES_MAX = 128 << 10;

    private final Arena arena = Arena.ofShared();
    private final int descriptor;
    private final Path path;
    private volatile MemorySegment newest = MemorySegment.NULL;

    NativeMappings(int descriptor, Path path) {
        this.descriptor = descriptor;
        this.path = path;
    }

    /** Maps the file anew, and returns a window at every multiple of {@code stepBytes}, as long as a buffer can be. */
    ByteBuffer[] map(long length, int stepBytes) throws IOException {
        newest = NativeCalls.map(descriptor, length, arena, path);
        ByteBuffer[] windows = new ByteBuffer[Math.toIntExact(length / stepBytes + 1)];
        for (int index = 0; index < windows.length; index++) {
            long from = (long) index * stepBytes;
            windows[index] = newest.asSlice(from, Math.min(length - from, Integer.MAX_VALUE - 8))
                    .asByteBuffer();
        }
        return windows;
    }

    /** The length of the newest mapping. */
    long length() {
        return newest.byteSize();
    }

    /** Turns read-ahead off for the newest mapping. */
    void scattered() {
        NativeCalls.advise(newest, NativeCalls.RANDOM);
    }

    /** One bit for each of the 32 pages from this one on, set if the page is in memory. */
    int resident(long offset) {
        return NativeCalls.resident(pages(offset, Math.min(length() - offset, (long) Integer.SIZE * PAGE_BYTES)));
    }

    /** Begins to read a range. */
    void prefetch(long offset, long length) {
        for (long done = 0; done < length; done += PREFETCH_BYTES_MAX) {
            long piece = Math.min(length - done, PREFETCH_BYTES_MAX);
            NativeCalls.advise(descriptor, offset + done, piece, NativeCalls.WILL_NEED);
        }
    }

    /** Waits until a range is in memory. Does nothing before Linux 5.14. */
    void populate(long offset, long length) {
        NativeCalls.advise(pages(offset, length), NativeCalls.POPULATE_READ);
    }

    /** Drops a range from the page cache, which keeps what is still mapped. */
    void evict(long offset, long length) {
        if (length == 0) return; // would mean up to the end of the file
        NativeCalls.advise(pages(offset, length), NativeCalls.DONT_NEED);
        NativeCalls.advise(descriptor, offset, length, NativeCalls.DONT_NEED);
    }

    private MemorySegment pages(long offset, long length) {
        return newest.asSlice(offset & -PAGE_BYTES, offset % PAGE_BYTES + length);
    }

    boolean isOpen() {
        return arena.scope().isAlive();
    }

    /** Unmaps all. From now on their buffers throw {@link IllegalStateException}. */
    void close() {
        arena.close();
    }
}
