package io.binnacle.etcd.memory;

import java.util.Arrays;

/** Decides how much free space the heap should have, from one sample a second. Not thread-safe. */
final class HeapTarget {

    private static final long FREE_BYTES_MIN = 8L << 20;
    /** The largest young generation, with room for its survivors. */
    private static final long YOUNG_BYTES_MAX = 128L << 20;
    /** The free space lasts for this long, which is the time between two collections. */
    private static final int SECONDS_PER_COLLECTION = 2;
    /** A burst keeps its memory for this long, in case another follows. */
    private static final int SECONDS_REMEMBERED = 20;
    /** A marking cycle cancels the collections that free what the last one has found, so they get this long. */
    private static final int REST_SECONDS = 10;
    /** G1 counts in whole regions, and never meets the target exactly. */
    private static final long ROUNDING_BYTES = 4L << 20;

    private final long heapBytesMax;
    private final long[] rates = new long[SECONDS_REMEMBERED];
    private long seconds;
    private long restsUntilSecond;

    /** The start counts as a burst. */
    HeapTarget(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
        Arrays.fill(rates, YOUNG_BYTES_MAX);
    }

    /** Records what was allocated in the last second. */
    void allocated(long bytes) {
        rates[Math.floorMod(seconds++, rates.length)] = bytes;
    }

    /** The free space that the load needs beside these kept objects, and that the memory limit allows. */
    long freeBytes(long keptBytes) {
        long rate = Arrays.stream(rates).max().orElseThrow();
        long forLoad = Math.min(rate * SECONDS_PER_COLLECTION, YOUNG_BYTES_MAX + keptBytes);
        long least = Math.max(FREE_BYTES_MIN, keptBytes / 4); // with less, G1 would mark the old objects all the time
        return Math.max(least, Math.min(forLoad, heapBytesMax - keptBytes));
    }

    /** Whether to shrink a heap of this size now: because it is much too large, or leaves no room for a probe. */
    boolean shrinks(long keptBytes, long heapBytes) {
        long freeBytes = freeBytes(keptBytes);
        long excessBytes = heapBytes - keptBytes - freeBytes;
        boolean urgent = heapBytes > heapBytesMax && excessBytes > ROUNDING_BYTES;
        if (!urgent && (excessBytes <= freeBytes / 2 || seconds < restsUntilSecond)) return false;
        restsUntilSecond = seconds + REST_SECONDS;
        return true;
    }
}
