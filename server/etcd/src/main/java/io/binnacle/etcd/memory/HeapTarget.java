package io.binnacle.etcd.memory;

import java.util.Arrays;

/** Decides how much free space the heap should have, from one sample a second. Not thread-safe. */
final class HeapTarget {

    private static final long FREE_BYTES_MIN = 8L << 20;
    /** The largest young generation, with room for its survivors. */
    private static final long YOUNG_BYTES_MAX = 128L << 20;
    /** The free space lasts for this long, which is the time between two collections. */
    private static final int SECONDS_PER_COLLECTION = 2;
    /** The same beside a large index, which takes long to mark. */
    private static final int SECONDS_PER_LARGE_COLLECTION = 20;
    /** An index of up to this size takes about as long to mark as the rest of the program. */
    private static final long SMALL_INDEX_BYTES = 16L << 20;
    /** A burst keeps its memory for this long, in case another follows. */
    private static final int SECONDS_REMEMBERED = 20;
    /** A marking cycle cancels the collections that free what the last one has found, so they get this long. */
    private static final int REST_SECONDS = 10;
    /** Cycles that find nothing grow rarer, down to one in this time. Each marks every kept object. */
    private static final int REST_SECONDS_MAX = 600;
    /** An idle member allocates a quarter of this in a second, and one with 100 writes a second far more. */
    private static final long IDLE_BYTES_MAX = 2L << 20;

    private final long heapBytesMax;
    private final long[] rates = new long[SECONDS_REMEMBERED];
    private long indexBytes;
    private long seconds;
    private long busySecond;
    private long cycleSecond = -REST_SECONDS;
    private long restSeconds = REST_SECONDS;
    private long heapBytesBefore;

    /** The start counts as a burst. */
    HeapTarget(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
        Arrays.fill(rates, YOUNG_BYTES_MAX);
    }

    /** Records what was allocated in the last second. */
    void allocated(long bytes) {
        rates[Math.floorMod(seconds++, rates.length)] = bytes;
        if (bytes > IDLE_BYTES_MAX) busySecond = seconds;
    }

    /** For how long the member has been idle, counted up to the longest rest. */
    long idleSeconds() {
        return Math.min(seconds - busySecond, REST_SECONDS_MAX);
    }

    /** Records what the key index and the leases take. Unlike the kept objects, that includes no garbage. */
    void indexed(long bytes) {
        indexBytes = bytes;
    }

    /** The free space that the load needs beside these kept objects, and that the memory limit allows. */
    long freeBytes(long keptBytes) {
        long wanted = Math.max(forLoad(rate(), keptBytes), forIndex());
        long least = Math.max(FREE_BYTES_MIN, keptBytes / 4); // with less, G1 would mark the old objects all the time
        return Math.max(least, Math.min(wanted, heapBytesMax - keptBytes));
    }

    /** The part of that space which the heap grows to provide. What only an earlier burst needed, it merely keeps. */
    long freeBytesMin(long keptBytes) {
        long forNow = forLoad(rates[Math.floorMod(seconds - 1, rates.length)], keptBytes);
        return Math.min(freeBytes(keptBytes), Math.max(keptBytes * 2 / 3, Math.max(forNow, forIndex())));
    }

    private static long forLoad(long rate, long keptBytes) {
        return Math.min(rate * SECONDS_PER_COLLECTION, YOUNG_BYTES_MAX + keptBytes);
    }

    /** Without room for its largest young generation, G1 marks all kept objects at every third collection. */
    private long forIndex() {
        long worthwhile = Math.clamp(4 * (indexBytes - SMALL_INDEX_BYTES), 0, YOUNG_BYTES_MAX);
        return Math.min(rate() * SECONDS_PER_LARGE_COLLECTION, worthwhile);
    }

    private long rate() {
        return Arrays.stream(rates).max().orElseThrow();
    }

    /** Whether to shrink a heap of this size now: because it is much too large, or leaves no room for a probe. */
    boolean shrinks(long keptBytes, long heapBytes) {
        long freeBytes = freeBytes(keptBytes);
        long excessBytesMax = heapBytes > heapBytesMax ? 0 : freeBytes / 2;
        if (heapBytes != heapBytesBefore) restSeconds = REST_SECONDS;
        heapBytesBefore = heapBytes;
        boolean rests = seconds < cycleSecond + restSeconds;
        if (rests || heapBytes - keptBytes - freeBytes <= excessBytesMax) return false;
        restSeconds = Math.min(2 * restSeconds, REST_SECONDS_MAX); // G1 may find every region partly in use
        cycleSecond = seconds;
        return true;
    }
}
