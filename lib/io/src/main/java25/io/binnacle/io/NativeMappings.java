package io.binnacle.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The mappings of one file, which end together. Shown as buffers, so that readers need no foreign memory API. */
final class NativeMappings {

    private final Arena arena = Arena.ofShared();
    private final int descriptor;
    private final Path path;
    private MemorySegment newest = MemorySegment.NULL;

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
        NativeCalls.scattered(newest);
    }

    boolean isOpen() {
        return arena.scope().isAlive();
    }

    /** Unmaps all. From now on their buffers throw {@link IllegalStateException}. */
    void close() {
        arena.close();
    }
}
