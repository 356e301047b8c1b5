package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sorted keys packed end to end, with each key's newest revision stored inline and its older ones linked.
 *
 * <p>The key arrays are replaced rather than modified, so slices of them can be handed out. Revisions are modified in
 * place while the current batch owns the leaf. Overwriting an existing key copies 32 bytes per key, but not the keys
 * themselves.
 */
final class Leaf extends Node {

    /** Leaves of long keys split sooner, so that a put does not copy megabytes of neighbours. */
    private static final int KEY_BYTES_MAX = 8192;
    /** A key's place in the arrays, and its share of the nodes. */
    private static final int SLOT_BYTES = 52;
    /** A lease keeps a copy of each of its keys in a sorted set. */
    private static final int LEASED_BYTES = 76;
    /**
     * A key's bytes beyond these count twice. A leaf holds few long keys, its separator may be as long as one of
     * them, and the collector rounds large arrays up to whole regions.
     */
    private static final int SHORT_KEY_BYTES = 512;

    private static final byte[] NO_KEYS = new byte[0];
    private static final int[] NO_ENDS = new int[0];

    int count;
    private byte[] keys;
    private int[] ends;
    /** Newest revision of each key, {@link KeyRevision#LONGS} longs each. */
    private long[] newest;
    /** Older revisions of each key; null while no key of the leaf has any. */
    private @Nullable KeyHistory @Nullable [] older;

    private Leaf(
            long batch,
            int live,
            int count,
            byte[] keys,
            int[] ends,
            long[] newest,
            @Nullable KeyHistory @Nullable [] older) {
        super(batch, live);
        this.count = count;
        this.keys = keys;
        this.ends = ends;
        this.newest = newest;
        this.older = older;
    }

    static Leaf empty(long batch) {
        return new Leaf(batch, 0, 0, NO_KEYS, NO_ENDS, new long[0], null);
    }

    @Override
    Leaf copy(long newBatch) {
        return new Leaf(
                newBatch,
                live,
                count,
                keys,
                ends,
                Arrays.copyOf(newest, count * KeyRevision.LONGS),
                resized(older, count));
    }

    private int start(int slot) {
        return slot == 0 ? 0 : ends[slot - 1];
    }

    private int length(int slot) {
        return ends[slot] - start(slot);
    }

    Bytes key(int slot) {
        int start = start(slot);
        return Bytes.of(keys, start, ends[slot] - start);
    }

    /** The slot of the first key greater than or equal to the given key. */
    int lowerBound(Bytes key) {
        byte[] array = key.array();
        int from = key.offset();
        int to = from + key.length();
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(keys, start(middle), ends[middle], array, from, to) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    boolean holds(int slot, Bytes key) {
        return slot < count
                && Arrays.equals(keys, start(slot), ends[slot], key.array(), key.offset(), key.offset() + key.length());
    }

    boolean live(int slot) {
        return !KeyRevision.tombstone(newest, slot);
    }

    int live(int fromSlot, int toSlot) {
        if (live == count) return toSlot - fromSlot;
        int found = 0;
        for (int slot = fromSlot; slot < toSlot; slot++) {
            if (live(slot)) found++;
        }
        return found;
    }

    /** Reads the key's newest revision at or below {@code at}, which may be a tombstone; without one, any other. */
    boolean read(int slot, long at, KeyRevision into) {
        return read(slot, at, KeyRevision.ALL_SUBS, into);
    }

    /** The same, without the changes that transaction {@code at} made after {@code lastSub}. */
    boolean read(int slot, long at, int lastSub, KeyRevision into) {
        if (into.read(newest, slot).isUpTo(at, lastSub)) return true;
        KeyHistory history = older == null ? null : older[slot];
        return history != null && history.read(at, lastSub, into);
    }

    /** About the heap that these keys take, with their histories. */
    long heapBytes() {
        long bytes = 0;
        for (int slot = 0; slot < count; slot++) {
            KeyHistory history = older == null ? null : older[slot];
            bytes += heapBytes(slot) + (history == null ? 0 : history.heapBytes());
        }
        return bytes;
    }

    /** The same for one key, without its history. */
    int heapBytes(int slot) {
        int key = keyBytes(slot);
        return SLOT_BYTES + key + (KeyRevision.leased(newest, slot) ? LEASED_BYTES + key : 0);
    }

    long liveKeyBytes(int fromSlot, int toSlot) {
        long bytes = 0;
        for (int slot = fromSlot; slot < toSlot; slot++) {
            if (live == count || live(slot)) bytes += keyBytes(slot);
        }
        return bytes;
    }

    /** About the heap that one copy of a key takes. */
    private int keyBytes(int slot) {
        int length = length(slot);
        return length + Math.max(0, length - SHORT_KEY_BYTES);
    }

    /** Adds a newer revision to an existing key, and returns the change in {@link #heapBytes()}. */
    int replace(int slot, KeyRevision revision, int leafKeys) {
        int before = heapBytes(slot);
        if (older == null) older = new KeyHistory[newest.length / KeyRevision.LONGS];
        KeyHistory shorter = older[slot];
        KeyHistory history = KeyHistory.append(shorter, new KeyRevision().read(newest, slot), revision, 3 * leafKeys);
        older[slot] = history;
        if (live(slot)) live--;
        revision.write(newest, slot);
        if (!revision.tombstone()) live++;
        return heapBytes(slot) - before + history.grownBytes(shorter);
    }

    /** Inserts a new key. */
    void insert(int slot, Bytes key, KeyRevision revision, int leafKeys) {
        int at = start(slot);
        byte[] moreKeys = new byte[keys.length + key.length()];
        System.arraycopy(keys, 0, moreKeys, 0, at);
        key.copyTo(moreKeys, at);
        System.arraycopy(keys, at, moreKeys, at + key.length(), keys.length - at);
        int[] moreEnds = new int[count + 1];
        System.arraycopy(ends, 0, moreEnds, 0, slot);
        for (int next = slot; next <= count; next++) {
            moreEnds[next] = (next == slot ? at : ends[next - 1]) + key.length();
        }
        keys = moreKeys;
        ends = moreEnds;

        int capacity = newest.length / KeyRevision.LONGS;
        if (count == capacity) {
            capacity = Math.min(leafKeys + 1, count + 3);
            newest = Arrays.copyOf(newest, capacity * KeyRevision.LONGS);
            older = resized(older, capacity);
        }
        int longs = KeyRevision.LONGS;
        System.arraycopy(newest, slot * longs, newest, (slot + 1) * longs, (count - slot) * longs);
        revision.write(newest, slot);
        if (older != null) {
            System.arraycopy(older, slot, older, slot + 1, count - slot);
            older[slot] = null;
        }
        count++;
        if (!revision.tombstone()) live++;
    }

    @Override
    boolean small(int leafKeys) {
        return count <= leafKeys / 4;
    }

    @Override
    boolean overfull(int leafKeys) {
        return count > leafKeys || (count > 3 && keys.length > KEY_BYTES_MAX);
    }

    @Override
    Split split(long newBatch, boolean atEnd) {
        int kept = atEnd ? count - 1 : count / 2;
        Leaf right = part(newBatch, kept, count);
        byte[] separator = separator(key(kept - 1), right.key(0));
        Leaf left = part(batch, 0, kept);
        count = kept;
        live = left.live;
        keys = left.keys;
        ends = left.ends;
        newest = left.newest;
        older = left.older;
        return new Split(separator, right);
    }

    private Leaf part(long newBatch, int from, int to) {
        int base = start(from);
        int[] partEnds = Arrays.copyOfRange(ends, from, to);
        for (int slot = 0; slot < partEnds.length; slot++) partEnds[slot] -= base;
        return new Leaf(
                newBatch,
                live(from, to),
                to - from,
                Arrays.copyOfRange(keys, base, start(to)),
                partEnds,
                Arrays.copyOfRange(newest, from * KeyRevision.LONGS, to * KeyRevision.LONGS),
                older == null ? null : Arrays.copyOfRange(older, from, to));
    }

    /** Whether merging this leaf with its right sibling would leave spare capacity. */
    boolean joins(Leaf right, int leafKeys) {
        return count + right.count <= leafKeys * 3 / 4 && keys.length + right.keys.length <= KEY_BYTES_MAX;
    }

    Leaf joined(long newBatch, Leaf right) {
        int total = count + right.count;
        byte[] allKeys = Arrays.copyOf(keys, keys.length + right.keys.length);
        System.arraycopy(right.keys, 0, allKeys, keys.length, right.keys.length);
        int[] allEnds = Arrays.copyOf(ends, total);
        for (int slot = 0; slot < right.count; slot++) allEnds[count + slot] = keys.length + right.ends[slot];
        long[] allNewest = Arrays.copyOf(newest, total * KeyRevision.LONGS);
        System.arraycopy(right.newest, 0, allNewest, count * KeyRevision.LONGS, right.count * KeyRevision.LONGS);
        @Nullable KeyHistory[] allOlder = null;
        if (older != null || right.older != null) {
            allOlder = new KeyHistory[total];
            if (older != null) System.arraycopy(older, 0, allOlder, 0, count);
            if (right.older != null) System.arraycopy(right.older, 0, allOlder, count, right.count);
        }
        return new Leaf(newBatch, live + right.live, total, allKeys, allEnds, allNewest, allOlder);
    }

    /** Whether a compaction would remove anything from this leaf. */
    boolean trimmable(long compactRevision) {
        if (older == null && live == count) return false;
        for (int slot = 0; slot < count; slot++) {
            if (vanishes(slot, compactRevision)) return true;
            KeyHistory history = older == null ? null : older[slot];
            if (history != null && trimmed(slot, history, compactRevision) != history) return true;
        }
        return false;
    }

    /** Reports the main revision of everything that {@link #trimmed} would remove. */
    void visitDropped(long compactRevision, LongConsumer dropped) {
        if (older == null && live == count) return;
        KeyRevision revision = new KeyRevision();
        boolean[] replaced = new boolean[1];
        Runnable each = () -> {
            long main = revision.main();
            if (replaced[0] || (revision.tombstone() && main < compactRevision)) dropped.accept(main);
            replaced[0] |= main <= compactRevision;
        };
        for (int slot = 0; slot < count; slot++) {
            replaced[0] = false;
            revision.read(newest, slot);
            each.run();
            KeyHistory history = older == null ? null : older[slot];
            if (history != null) history.visit(revision, each);
        }
    }

    /** Removes the revisions that a compaction drops; the result may be empty. */
    Leaf trimmed(long newBatch, long compactRevision) {
        Leaf kept = Leaf.empty(newBatch);
        kept.keys = keysAfter(compactRevision);
        kept.ends = new int[count];
        kept.newest = new long[count * KeyRevision.LONGS];
        @Nullable KeyHistory[] histories = null;
        int bytes = 0;
        for (int slot = 0; slot < count; slot++) {
            if (vanishes(slot, compactRevision)) continue;
            int to = kept.count++;
            bytes += length(slot);
            kept.ends[to] = bytes;
            System.arraycopy(newest, slot * KeyRevision.LONGS, kept.newest, to * KeyRevision.LONGS, KeyRevision.LONGS);
            KeyHistory history = older == null ? null : older[slot];
            KeyHistory rest = history == null ? null : trimmed(slot, history, compactRevision);
            if (rest != null) {
                if (histories == null) histories = new KeyHistory[count];
                histories[to] = rest;
            }
        }
        kept.ends = Arrays.copyOf(kept.ends, kept.count);
        kept.newest = Arrays.copyOf(kept.newest, kept.count * KeyRevision.LONGS);
        kept.older = resized(histories, kept.count);
        kept.live = live; // only tombstones vanish
        return kept;
    }

    /** The keys that outlast a compaction. Views still hold the old array, so it is shared if no key vanishes. */
    private byte[] keysAfter(long compactRevision) {
        int length = 0;
        for (int slot = 0; slot < count; slot++) {
            if (!vanishes(slot, compactRevision)) length += length(slot);
        }
        if (length == keys.length) return keys;
        byte[] kept = new byte[length];
        for (int slot = 0, at = 0; slot < count; slot++) {
            if (vanishes(slot, compactRevision)) continue;
            System.arraycopy(keys, start(slot), kept, at, length(slot));
            at += length(slot);
        }
        return kept;
    }

    /**
     * A key is removed if its newest revision is a tombstone below the compact revision. A tombstone at exactly that
     * revision is kept.
     */
    private boolean vanishes(int slot, long compactRevision) {
        return KeyRevision.tombstone(newest, slot) && KeyRevision.main(newest, slot) < compactRevision;
    }

    private @Nullable KeyHistory trimmed(int slot, KeyHistory history, long compactRevision) {
        if (KeyRevision.main(newest, slot) <= compactRevision) return null;
        return history.trimmed(compactRevision, new KeyRevision().read(newest, slot));
    }
}
