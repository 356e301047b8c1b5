package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** Iterates over the keys in a range as of one revision, in ascending order. Not thread-safe. */
public final class IndexCursor {

    private static final int DEPTH_MAX = 16; // at 64 children per node, more keys than fit in memory

    private final Inner[] path = new Inner[DEPTH_MAX];
    private final int[] places = new int[DEPTH_MAX];
    private final @Nullable Bytes to;
    private final long at;
    private final int lastSub;
    private final boolean tombstones;
    private final KeyRevision revision = new KeyRevision();
    private int depth;
    private Leaf leaf;
    private int slot;
    /** The first slot in the leaf that is past the range. */
    private int limit;

    IndexCursor(Node root, KeyRange range, long at, int lastSub, boolean tombstones) {
        this.to = range.to();
        this.at = at;
        this.lastSub = lastSub;
        this.tombstones = tombstones;
        Node node = root;
        while (node instanceof Inner inner) {
            int child = inner.childFor(range.from());
            path[depth] = inner;
            places[depth++] = child;
            node = inner.children[child];
        }
        leaf = (Leaf) node;
        slot = leaf.lowerBound(range.from()) - 1;
        limit = limitOf(leaf);
    }

    private int limitOf(Leaf entered) {
        return to == null ? entered.count : entered.lowerBound(to);
    }

    /** Advances to the next key; returns false at the end. */
    public boolean next() {
        while (true) {
            if (++slot >= limit) {
                slot = limit;
                if (limit < leaf.count || !nextLeaf()) return false;
                continue;
            }
            if (leaf.read(slot, at, lastSub, revision) && (tombstones || !revision.tombstone())) return true;
        }
    }

    private boolean nextLeaf() {
        while (depth > 0 && places[depth - 1] + 1 == path[depth - 1].count) depth--;
        if (depth == 0) return false;
        Node node = path[depth - 1].children[++places[depth - 1]];
        while (node instanceof Inner inner) {
            path[depth] = inner;
            places[depth++] = 0;
            node = inner.children[0];
        }
        leaf = (Leaf) node;
        slot = -1;
        limit = limitOf(leaf);
        return true;
    }

    /** Moves {@link #revision} to the current key's previous one, perhaps a tombstone; false if there is none. */
    public boolean earlier() {
        return leaf.read(slot, revision.main() - 1, revision);
    }

    /** The current key. It shares memory with its neighbours in the index, so copy it before retaining it for long. */
    public Bytes key() {
        return leaf.key(slot);
    }

    /** The visible revision. The object is reused and is valid only until the next advance. */
    public KeyRevision revision() {
        return revision;
    }
}
