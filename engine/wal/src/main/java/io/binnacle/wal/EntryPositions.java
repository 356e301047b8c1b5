package io.binnacle.wal;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Maps consecutive entry indexes to their current records: segment, offset and preceding rolling checksum, 16 bytes per
 * entry. Kept bounded by {@link #dropBefore} at each snapshot, since one segment can hold a million small entries.
 */
final class EntryPositions {

    /** The index of the first entry; the arrays hold {@code size} positions starting at {@code head}. */
    private long firstIndex;

    private int head;
    private int size;
    private SegmentName[] segments = new SegmentName[64];
    private long[] offsets = new long[64];
    private int[] crcs = new int[64];

    /** A record's location in the log. */
    record Position(SegmentName segment, long offset, int crcBefore) {}

    /**
     * Records the position of the entry at {@code index} and invalidates all later ones. If this leaves a gap, earlier
     * positions are dropped too.
     */
    void put(long index, SegmentName segment, long offset, int crcBefore) {
        if (size == 0 || index < firstIndex || index > firstIndex + size) {
            firstIndex = index;
            head = 0;
            size = 0;
        }
        int at = head + (int) (index - firstIndex);
        if (at == offsets.length) at = makeRoom(at);
        segments[at] = segment;
        offsets[at] = offset;
        crcs[at] = crcBefore;
        size = at - head + 1;
    }

    private int makeRoom(int at) {
        int moved = at - head;
        int capacity = head > offsets.length / 2 ? offsets.length : Math.max(64, offsets.length * 2);
        segments = Arrays.copyOfRange(segments, head, head + capacity);
        offsets = Arrays.copyOfRange(offsets, head, head + capacity);
        crcs = Arrays.copyOfRange(crcs, head, head + capacity);
        head = 0;
        return moved;
    }

    @Nullable
    Position get(long index) {
        if (index < firstIndex || index >= firstIndex + size) return null;
        int at = head + (int) (index - firstIndex);
        return new Position(segments[at], offsets[at], crcs[at]);
    }

    void dropBefore(long index) {
        int dropped = Math.clamp(index - firstIndex, 0, size);
        head += dropped;
        size -= dropped;
        firstIndex += dropped;
        if (size == 0) head = 0;
    }
}
