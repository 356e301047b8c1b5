package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The writable side of the index. Owned by the apply thread; other threads read through {@link #view()}.
 *
 * <p>Between two views, a node is copied once and then modified in place, so a batch of puts costs one copy per node
 * touched rather than one per put.
 */
public final class KeyIndex {

    /** The default maximum number of keys per leaf. */
    public static final int LEAF_KEYS = 32;

    /** The most keys a leaf holds between operations; one more splits it. */
    private final int leafKeys;
    /**
     * The current write generation, from 1; only {@link #view} increments it. A node with this number is unseen by
     * readers and may change in place. A node with a lower one is immutable and is copied first.
     */
    private long batch = 1;
    /**
     * The tree; an empty leaf if there are no keys. {@link #add} and {@link #trim} replace it when it is copied, splits
     * or collapses. Views keep the root they were taken with.
     */
    private Node root = Leaf.empty(batch);
    /** The sum of {@link Leaf#heapBytes()} over all leaves. */
    private long heapBytes;
    /** Scratch state for a descent: the smallest key to the right of the leaf reached, or null if there is none. */
    private byte @Nullable [] rightBound;

    public KeyIndex() {
        this(LEAF_KEYS);
    }

    /** Creates an empty index with at most {@code leafKeys} keys per leaf. */
    public KeyIndex(int leafKeys) {
        this.leafKeys = leafKeys;
    }

    /** Takes a snapshot of the index in constant time. The next write to a node copies it. */
    public IndexView view() {
        batch++;
        return new IndexView(root, heapBytes);
    }

    /**
     * A view for the writer's own use, valid only until the next write. It causes no copying and must not be retained.
     */
    public IndexView peek() {
        return new IndexView(root, heapBytes);
    }

    /** Reads the key's newest revision, which may be a tombstone; returns false if the key is unknown. */
    public boolean newest(Bytes key, KeyRevision into) {
        return IndexView.find(root, key, Long.MAX_VALUE, into);
    }

    /**
     * Adds a revision, which must be newer than all existing revisions of the key. Copies the key, not the revision.
     */
    public void add(Bytes key, KeyRevision revision) {
        root = owned(root);
        Node.Split split = add(root, key, revision, true);
        if (split != null) root = Inner.root(batch, root, split);
    }

    private Node.@Nullable Split add(Node node, Bytes key, KeyRevision revision, boolean rightmost) {
        boolean atEnd;
        switch (node) {
            case Leaf leaf -> {
                int slot = leaf.lowerBound(key);
                if (leaf.holds(slot, key)) {
                    heapBytes += leaf.replace(slot, revision, leafKeys);
                    return null;
                }
                atEnd = rightmost && slot == leaf.count;
                leaf.insert(slot, key, revision, leafKeys);
                heapBytes += leaf.heapBytes(slot);
            }
            case Inner inner -> {
                int at = inner.childFor(key);
                atEnd = rightmost && at == inner.count - 1;
                Node child = owned(inner.children[at]);
                Node.Split split = add(child, key, revision, atEnd);
                int before = inner.lives[at];
                inner.children[at] = child;
                inner.lives[at] = child.live;
                inner.live += child.live - before;
                if (split == null) return null;
                inner.insertChild(at + 1, split.separator, split.right);
                inner.live += split.right.live;
            }
        }
        return node.overfull(leafKeys) ? node.split(batch, atEnd) : null;
    }

    private Node owned(Node node) {
        return node.batch == batch ? node : node.copy(batch);
    }

    /**
     * Removes the revisions that a compaction drops, a few leaves at a time. Writes are allowed between calls.
     *
     * @param from the key to resume from: empty at first, then the result of the previous call
     * @return the key to resume from, or null at the end
     */
    public @Nullable Bytes trim(Bytes from, long compactRevision, int leavesMax) {
        Bytes at = from;
        for (int leaves = 0; leaves < leavesMax; leaves++) {
            rightBound = null;
            Node trimmed = trim(root, at, compactRevision);
            root = trimmed == null ? Leaf.empty(batch) : collapsed(trimmed);
            if (rightBound == null) return null;
            at = Bytes.of(rightBound);
        }
        return at;
    }

    private static Node collapsed(Node node) {
        while (node instanceof Inner inner && inner.count == 1) node = inner.children[0];
        return node;
    }

    /** Trims the leaf containing the key. Returns the node's replacement, or null if its subtree is left empty. */
    private @Nullable Node trim(Node node, Bytes key, long compactRevision) {
        switch (node) {
            case Leaf leaf -> {
                if (!leaf.trimmable(compactRevision)) return leaf;
                Leaf kept = leaf.trimmed(batch, compactRevision);
                heapBytes -= leaf.heapBytes() - kept.heapBytes();
                return kept.count == 0 ? null : kept;
            }
            case Inner inner -> {
                int at = inner.childFor(key);
                if (at < inner.count - 1) rightBound = inner.separators[at];
                Node child = inner.children[at];
                Node kept = trim(child, key, compactRevision);
                if (kept == child && !(child.small(leafKeys) && at > 0)) return inner;
                Inner mine = (Inner) owned(inner);
                if (kept == null) {
                    mine.removeChild(at);
                    return mine.count == 0 ? null : mine;
                }
                mine.replaceChild(at, kept);
                if (at > 0 && kept.small(leafKeys)) join(mine, at);
                return mine;
            }
        }
    }

    /** Merges a small child into its left sibling if the result is not too large. */
    private void join(Inner parent, int at) {
        Node left = parent.children[at - 1];
        Node right = parent.children[at];
        Node both = null;
        if (left instanceof Leaf l && right instanceof Leaf r && l.joins(r, leafKeys)) {
            both = l.joined(batch, r);
        } else if (left instanceof Inner l
                && right instanceof Inner r
                && l.count + r.count <= Inner.childrenMax(leafKeys) * 3 / 4) {
            both = l.joined(batch, parent.separators[at - 1], r);
        }
        if (both == null) return;
        parent.removeChild(at);
        parent.replaceChild(at - 1, both);
    }
}
