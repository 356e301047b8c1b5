package io.binnacle.raft.tracker;

import io.binnacle.base.Check;
import java.util.Arrays;

/**
 * The in-flight appends to one member, oldest first: a ring buffer of (last index, data bytes), bounded by count and
 * bytes. The buffer starts small and grows on demand, so a high limit costs nothing unless it is used.
 */
public final class Inflights {

    private static final int FIRST_CAPACITY = 16;

    private final int messagesMax;
    private final long bytesMax;
    private long[] lastIndexes;
    private long[] sizes;
    private int start;
    private int count;
    private long bytes; // sum of the sizes held

    /**
     * Creates an empty buffer for at most {@code messagesMax} appends and {@code bytesMax} bytes. The last append may
     * exceed the byte limit.
     */
    public Inflights(int messagesMax, long bytesMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
        int capacity = Math.min(messagesMax, FIRST_CAPACITY);
        lastIndexes = new long[capacity];
        sizes = new long[capacity];
    }

    /** Whether nothing more may be sent. */
    public boolean isFull() {
        return count == messagesMax || bytes >= bytesMax;
    }

    public int count() {
        return count;
    }

    /** Records an append whose last entry has this index. Indexes must be ascending. */
    public void add(long lastIndex, long dataBytes) {
        Check.that(!isFull(), "cannot add into a full in-flight window");
        if (count == lastIndexes.length) grow();
        int slot = (start + count) % lastIndexes.length;
        lastIndexes[slot] = lastIndex;
        sizes[slot] = dataBytes;
        count++;
        bytes += dataBytes;
    }

    /** Releases all appends up to this acknowledged index. */
    public void freeTo(long index) {
        while (count > 0 && lastIndexes[start] <= index) {
            bytes -= sizes[start];
            start = (start + 1) % lastIndexes.length;
            count--;
        }
        if (count == 0) start = 0;
    }

    /** Releases all appends. */
    public void reset() {
        start = 0;
        count = 0;
        bytes = 0;
    }

    private void grow() {
        int capacity = (int) Math.min(messagesMax, 2L * lastIndexes.length);
        lastIndexes = unrolled(lastIndexes, capacity);
        sizes = unrolled(sizes, capacity);
        start = 0;
    }

    private long[] unrolled(long[] ring, int capacity) {
        long[] larger = Arrays.copyOfRange(ring, start, start + capacity);
        System.arraycopy(ring, 0, larger, ring.length - start, start);
        return larger;
    }
}
