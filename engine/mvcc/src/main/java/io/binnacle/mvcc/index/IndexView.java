package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A point-in-time snapshot of the index. Immutable, thread-safe and valid indefinitely. */
public final class IndexView {

    private final Node root;
    private final long heapBytes;

    IndexView(Node root, long heapBytes) {
        this.root = root;
        this.heapBytes = heapBytes;
    }

    /** About the heap that the keys take, with their histories and their attachments to leases. */
    public long heapBytes() {
        return heapBytes;
    }

    /** The number of keys whose newest revision is a put. */
    public int liveKeys() {
        return root.live;
    }

    /**
     * Reads the key's newest revision at or below {@code at}, which may be a tombstone; returns false if there is none.
     */
    public boolean find(Bytes key, long at, KeyRevision into) {
        return find(root, key, at, into);
    }

    /** Reads the revision of a key that is visible at {@code at}; false if the key does not exist then. */
    public boolean findLive(Bytes key, long at, KeyRevision into) {
        return find(root, key, at, into) && !into.tombstone();
    }

    static boolean find(Node root, Bytes key, long at, KeyRevision into) {
        Node node = root;
        while (node instanceof Inner inner) node = inner.children[inner.childFor(key)];
        Leaf leaf = (Leaf) node;
        int slot = leaf.lowerBound(key);
        return leaf.holds(slot, key) && leaf.read(slot, at, into);
    }

    /** Counts the live keys in a range at this view's latest revision, in logarithmic time. */
    public long countLive(KeyRange range) {
        if (range.isEmpty()) return 0;
        return liveBelow(range.to()) - liveBelow(range.from());
    }

    private long liveBelow(@Nullable Bytes key) {
        if (key == null) return root.live;
        long below = 0;
        Node node = root;
        while (node instanceof Inner inner) {
            int child = inner.childFor(key);
            for (int at = 0; at < child; at++) below += inner.lives[at];
            node = inner.children[child];
        }
        Leaf leaf = (Leaf) node;
        return below + leaf.live(0, leaf.lowerBound(key));
    }

    /** Counts the keys in a range, with the deleted ones that no compaction has removed yet. Visits its leaves. */
    public long countWithDeleted(KeyRange range) {
        return range.isEmpty() ? 0 : countWithDeleted(root, range.from(), range.to());
    }

    /** A bound is null if it excludes no key of the node. */
    private static int countWithDeleted(Node node, @Nullable Bytes from, @Nullable Bytes to) {
        if (node instanceof Leaf leaf)
            return (to == null ? leaf.count : leaf.lowerBound(to)) - (from == null ? 0 : leaf.lowerBound(from));
        Inner inner = (Inner) node;
        int first = from == null ? 0 : inner.childFor(from);
        int last = to == null ? inner.count - 1 : inner.childFor(to);
        int keys = 0;
        for (int at = first; at <= last; at++)
            keys += countWithDeleted(inner.children[at], at == first ? from : null, at == last ? to : null);
        return keys;
    }

    /** About the heap that a copy of a range's live keys takes. It visits only the leaves that have live keys. */
    public long liveKeyBytes(KeyRange range) {
        return range.isEmpty() ? 0 : liveKeyBytes(root, range.from(), range.to());
    }

    /** A bound is null if it excludes no key of the node. */
    private static long liveKeyBytes(Node node, @Nullable Bytes from, @Nullable Bytes to) {
        if (node instanceof Leaf leaf)
            return leaf.liveKeyBytes(
                    from == null ? 0 : leaf.lowerBound(from), to == null ? leaf.count : leaf.lowerBound(to));
        Inner inner = (Inner) node;
        int first = from == null ? 0 : inner.childFor(from);
        int last = to == null ? inner.count - 1 : inner.childFor(to);
        long bytes = 0;
        for (int at = first; at <= last; at++) {
            if (inner.lives[at] > 0)
                bytes += liveKeyBytes(inner.children[at], at == first ? from : null, at == last ? to : null);
        }
        return bytes;
    }

    /** Reports the main revision of every record that a compaction drops, in no order. Visits the whole index. */
    public void visitDropped(long compactRevision, LongConsumer dropped) {
        visitDropped(root, compactRevision, dropped);
    }

    private static void visitDropped(Node node, long compactRevision, LongConsumer dropped) {
        switch (node) {
            case Leaf leaf -> leaf.visitDropped(compactRevision, dropped);
            case Inner inner -> {
                for (int at = 0; at < inner.count; at++) visitDropped(inner.children[at], compactRevision, dropped);
            }
        }
    }

    /** The keys of a range that exist at a revision, ascending. */
    public IndexCursor cursor(KeyRange range, long at) {
        return cursor(range, at, KeyRevision.ALL_SUBS);
    }

    /** The keys of a range as transaction {@code at} saw them right after its change {@code lastSub}. */
    public IndexCursor cursor(KeyRange range, long at, int lastSub) {
        return new IndexCursor(root, range, at, lastSub, false);
    }

    /** The keys in a range that have a revision at or below {@code at}, in ascending order, including tombstones. */
    public IndexCursor cursorWithTombstones(KeyRange range, long at) {
        return new IndexCursor(root, range, at, KeyRevision.ALL_SUBS, true);
    }
}
