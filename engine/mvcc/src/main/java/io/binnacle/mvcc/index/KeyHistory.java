package io.binnacle.mvcc.index;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * All revisions of a key except the newest, in ascending order, as seen by one version of the tree.
 *
 * <p>Revisions are stored in chunks shared by all versions. Only the writer appends, always to the newest version and
 * beyond anything an older version reads: each version records how much of the last chunk it owns. Appending therefore
 * takes constant time. Chunks are searched backwards through jump pointers in a logarithmic number of steps (a
 * skew-binary list).
 */
final class KeyHistory {

    private static final int FIRST_CAPACITY = 2;
    private static final int CAPACITY_MAX = 128;
    /** A chunk, its array's header, and the history that points to it. */
    private static final int CHUNK_BYTES = 56;

    /** The last chunk. */
    private final Chunk tail;
    /** The number of revisions in the last chunk that belong to this version; all earlier chunks are full. */
    private final int used;

    private KeyHistory(Chunk tail, int used) {
        this.tail = tail;
        this.used = used;
    }

    /**
     * Every chunk but the last is full. {@code revisions} is shared and is written only beyond the part visible to
     * readers.
     */
    private static final class Chunk {
        final long[] revisions;
        final @Nullable Chunk previous;
        final @Nullable Chunk jump;
        final int ordinal;

        Chunk(long[] revisions, @Nullable Chunk previous) {
            this.revisions = revisions;
            this.previous = previous;
            this.ordinal = previous == null ? 0 : previous.ordinal + 1;
            this.jump = jumpFrom(previous);
        }

        private static @Nullable Chunk jumpFrom(@Nullable Chunk previous) {
            if (previous == null || previous.jump == null) return previous;
            Chunk near = previous.jump;
            int nearStep = previous.ordinal - near.ordinal;
            int farStep = near.jump == null ? -1 : near.ordinal - near.jump.ordinal;
            return nearStep == farStep ? near.jump : previous;
        }

        int capacity() {
            return revisions.length / KeyRevision.LONGS;
        }

        int heapBytes() {
            return CHUNK_BYTES + revisions.length * Long.BYTES;
        }

        long firstMain() {
            return revisions[0];
        }
    }

    /** The heap that this history takes. */
    long heapBytes() {
        long bytes = 0;
        for (Chunk chunk = tail; chunk != null; chunk = chunk.previous) bytes += chunk.heapBytes();
        return bytes;
    }

    /** What {@link #append} has added to {@link #heapBytes} when it made this history. */
    int appendedBytes() {
        return used == 1 ? tail.heapBytes() : 0;
    }

    /** Appends one revision, copied from a slot of a packed array. */
    static KeyHistory append(@Nullable KeyHistory before, long[] from, int slot) {
        Chunk chunk;
        int at;
        if (before == null) {
            chunk = new Chunk(new long[FIRST_CAPACITY * KeyRevision.LONGS], null);
            at = 0;
        } else if (before.used < before.tail.capacity()) {
            chunk = before.tail;
            at = before.used;
        } else {
            int capacity = Math.min(CAPACITY_MAX, Math.max(FIRST_CAPACITY, before.tail.capacity() * 2));
            chunk = new Chunk(new long[capacity * KeyRevision.LONGS], before.tail);
            at = 0;
        }
        System.arraycopy(from, slot * KeyRevision.LONGS, chunk.revisions, at * KeyRevision.LONGS, KeyRevision.LONGS);
        return new KeyHistory(chunk, at + 1);
    }

    /**
     * Reads the newest revision at or below {@code at}, which may be a tombstone; returns false if the key was created
     * later.
     */
    boolean read(long at, KeyRevision into) {
        Chunk chunk = chunkOf(at);
        if (chunk == null) return false;
        into.read(chunk.revisions, placeIn(chunk, at));
        return true;
    }

    /** The last chunk that begins at or below the revision. */
    private @Nullable Chunk chunkOf(long at) {
        Chunk chunk = tail;
        while (chunk != null && chunk.firstMain() > at) {
            chunk = chunk.jump != null && chunk.jump.firstMain() > at ? chunk.jump : chunk.previous;
        }
        return chunk;
    }

    /** The last slot in the chunk whose revision is at or below {@code at}. The first slot is known to qualify. */
    private int placeIn(Chunk chunk, long at) {
        int low = 0;
        int high = chunk == tail ? used : chunk.capacity();
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (KeyRevision.main(chunk.revisions, middle) <= at) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the history after a compaction: the newest revision at or below the compact revision (unless it is a
     * tombstone below it) and all later ones. Returns this history if nothing is removed, or null if nothing remains.
     * Costs a copy of the chunk that is cut plus one link per later chunk; older versions keep their own.
     */
    @Nullable
    KeyHistory trimmed(long compactRevision) {
        Chunk cut = chunkOf(compactRevision);
        if (cut == null) return this;
        int from = placeIn(cut, compactRevision);
        if (KeyRevision.tombstone(cut.revisions, from) && KeyRevision.main(cut.revisions, from) < compactRevision) {
            from++;
        }
        if (from == 0 && cut.previous == null) return this;
        Deque<Chunk> later = new ArrayDeque<>();
        for (Chunk chunk = tail; chunk != null && chunk != cut; chunk = chunk.previous) later.push(chunk);
        int size = cut == tail ? used : cut.capacity();
        Chunk last = null;
        if (from < size) {
            last = new Chunk(
                    Arrays.copyOfRange(cut.revisions, from * KeyRevision.LONGS, size * KeyRevision.LONGS), null);
        }
        for (Chunk chunk : later) last = new Chunk(chunk.revisions, last);
        if (last == null) return null;
        return new KeyHistory(last, later.isEmpty() ? last.capacity() : used);
    }
}
