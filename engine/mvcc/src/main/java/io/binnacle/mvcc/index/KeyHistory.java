package io.binnacle.mvcc.index;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * All revisions of a key except the newest, as {@link Deltas}. Immutable, so versions of the tree share it.
 *
 * <p>The recent revisions lead back from the key's newest one, which the leaf holds. A write copies only those. Once
 * they are long enough they become a chunk, which needs nothing else to be read. Chunks are searched backwards through
 * jump pointers in a logarithmic number of steps (a skew-binary list), so a read decodes two short arrays at most.
 */
final class KeyHistory {

    // The sizes of objects, with compact headers.
    private static final int HISTORY_BYTES = 16;
    private static final int CHUNK_BYTES = 32;
    private static final int ARRAY_HEADER_BYTES = 12;

    private static final byte[] NONE = new byte[0];

    private final byte[] recent;
    /** The newest chunk. */
    private final @Nullable Chunk chunks;

    private KeyHistory(byte[] recent, @Nullable Chunk chunks) {
        this.recent = recent;
        this.chunks = chunks;
    }

    /** At least one revision. The deltas lead back from a blank one. */
    private static final class Chunk {
        final byte[] deltas;
        final long oldestMain;
        final @Nullable Chunk previous;
        final @Nullable Chunk jump;
        final int ordinal;

        Chunk(byte[] deltas, long oldestMain, @Nullable Chunk previous) {
            this.deltas = deltas;
            this.oldestMain = oldestMain;
            this.previous = previous;
            this.ordinal = previous == null ? 0 : previous.ordinal + 1;
            this.jump = jumpFrom(previous);
        }

        static Chunk of(byte[] deltas, @Nullable Chunk previous) {
            KeyRevision oldest = new KeyRevision();
            for (Deltas rest = new Deltas(deltas); rest.hasNext(); ) rest.next(oldest);
            return new Chunk(deltas, oldest.main(), previous);
        }

        private static @Nullable Chunk jumpFrom(@Nullable Chunk previous) {
            if (previous == null || previous.jump == null) return previous;
            Chunk near = previous.jump;
            int nearStep = previous.ordinal - near.ordinal;
            int farStep = near.jump == null ? -1 : near.ordinal - near.jump.ordinal;
            return nearStep == farStep ? near.jump : previous;
        }
    }

    /** The heap that this history takes. */
    long heapBytes() {
        return heapBytesAfter(null);
    }

    /** What {@link #append} has added to {@link #heapBytes} when it made this history from another. */
    int grownBytes(@Nullable KeyHistory before) {
        if (before == null) return (int) heapBytes();
        return (int) (heapBytesAfter(before.chunks) - before.heapBytesAfter(before.chunks));
    }

    private long heapBytesAfter(@Nullable Chunk last) {
        long bytes = (long) HISTORY_BYTES + heapBytes(recent);
        for (Chunk chunk = chunks; chunk != null && chunk != last; chunk = chunk.previous) {
            bytes += CHUNK_BYTES + heapBytes(chunk.deltas);
        }
        return bytes;
    }

    private static int heapBytes(byte[] array) {
        return array.length == 0 ? 0 : (ARRAY_HEADER_BYTES + array.length + 7) & -8;
    }

    /**
     * Returns the history with one more revision: the key's newest so far, which {@code newest} has replaced.
     *
     * @param chunkBytes the length at which the recent revisions become a chunk; more than 96 would save little, and
     *     each write would copy more
     */
    static KeyHistory append(@Nullable KeyHistory before, KeyRevision replaced, KeyRevision newest, int chunkBytes) {
        byte[] recent = before == null ? NONE : before.recent;
        Chunk chunks = before == null ? null : before.chunks;
        if (recent.length < chunkBytes) return new KeyHistory(Deltas.prepend(newest, replaced, recent), chunks);
        return new KeyHistory(NONE, Chunk.of(Deltas.prepend(new KeyRevision(), replaced, recent), chunks));
    }

    /**
     * Moves from the key's newest revision to the newest older one {@linkplain KeyRevision#isUpTo up to} a change,
     * which may be a tombstone. Returns false if the key was created later; {@code revision} is then undefined.
     */
    boolean read(long at, int lastSub, KeyRevision revision) {
        if (new Deltas(recent).seek(at, lastSub, revision)) return true;
        // A transaction may change a key more than once, so its changes may lie in two chunks.
        for (Chunk chunk = chunkOf(at); chunk != null; chunk = chunk.previous) {
            if (new Deltas(chunk.deltas).seek(at, lastSub, revision.blank())) return true;
        }
        return false;
    }

    /** Moves from the key's newest revision through all older ones, and calls {@code each} at every one. */
    void visit(KeyRevision revision, Runnable each) {
        visit(recent, revision, each);
        for (Chunk chunk = chunks; chunk != null; chunk = chunk.previous) visit(chunk.deltas, revision.blank(), each);
    }

    private static void visit(byte[] deltas, KeyRevision revision, Runnable each) {
        for (Deltas rest = new Deltas(deltas); rest.hasNext(); each.run()) rest.next(revision);
    }

    /** The newest chunk that reaches back to the revision. */
    private @Nullable Chunk chunkOf(long at) {
        Chunk chunk = chunks;
        while (chunk != null && chunk.oldestMain > at) {
            chunk = chunk.jump != null && chunk.jump.oldestMain > at ? chunk.jump : chunk.previous;
        }
        return chunk;
    }

    /**
     * Returns the history after a compaction: the newest revision at or below the compact revision (unless it is a
     * tombstone below it) and all later ones. Returns this history if nothing is removed, or null if nothing remains.
     * Costs a copy of the array that is cut plus one link per later chunk; older versions keep their own.
     *
     * @param revision the key's newest revision, which is above the compact revision; it is overwritten
     */
    @Nullable
    KeyHistory trimmed(long compactRevision, KeyRevision revision) {
        Deltas deltas = new Deltas(recent);
        if (deltas.seek(compactRevision, revision)) {
            byte[] kept = kept(recent, deltas, revision, compactRevision);
            return kept.length == recent.length && chunks == null ? this : of(kept, null);
        }
        Chunk cut = chunkOf(compactRevision);
        if (cut == null) return this;
        deltas = new Deltas(cut.deltas);
        deltas.seek(compactRevision, revision.blank());
        byte[] kept = kept(cut.deltas, deltas, revision, compactRevision);
        if (kept.length == cut.deltas.length && cut.previous == null) return this;
        Deque<Chunk> later = new ArrayDeque<>();
        for (Chunk chunk = chunks; chunk != null && chunk != cut; chunk = chunk.previous) later.push(chunk);
        Chunk last = kept.length == 0 ? null : Chunk.of(kept, null);
        for (Chunk chunk : later) last = new Chunk(chunk.deltas, chunk.oldestMain, last);
        return of(recent, last);
    }

    /** The part of an array that a compaction keeps, once {@code sought} has found the revision that it reaches. */
    private static byte[] kept(byte[] array, Deltas sought, KeyRevision found, long compactRevision) {
        int length = found.tombstone() && found.main() < compactRevision ? sought.start() : sought.end();
        return length == array.length ? array : length == 0 ? NONE : Arrays.copyOf(array, length);
    }

    private static @Nullable KeyHistory of(byte[] recent, @Nullable Chunk chunks) {
        return recent.length == 0 && chunks == null ? null : new KeyHistory(recent, chunks);
    }
}
