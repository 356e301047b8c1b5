package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.PageSource;
import java.util.Arrays;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A position among a bucket's keys. Not thread-safe, and valid only while the snapshot is pinned. Each move returns
 * whether there is a key at the new position; the key and value may be read only if there is.
 */
public final class BoltCursor {

    /** No valid tree is deeper: even two children per branch would give 2^48 pages. */
    static final int DEPTH_MAX = 48;

    private final BoltBucket bucket;
    private @Nullable Page[] pages = new Page[4];
    private int[] indexes = new int[4];
    private int depth;
    /** The leaf page of the current key; null when there is none. */
    private @Nullable Page leaf;

    private int index;
    private final Copies copies;
    private final @Nullable Prefetch prefetch;
    private final PageSource.@Nullable Reader passing;
    private @Nullable Page imaged;
    private @Nullable LeafImage image; // that page's image, if any

    /** How returned keys and values are backed. */
    enum Copies {
        /** Each has its own array. */
        SINGLE,
        /** One shared array per page. */
        PAGE,
        /** One shared array, reused for each page. */
        PASSING
    }

    BoltCursor(BoltBucket bucket, Copies copies, @Nullable Prefetch prefetch) {
        this.bucket = bucket;
        this.copies = copies;
        this.prefetch = prefetch;
        this.passing = copies == Copies.PASSING ? bucket.passing() : null;
    }

    public boolean first() {
        return toEnd(true);
    }

    public boolean last() {
        return toEnd(false);
    }

    private boolean toEnd(boolean first) {
        leavePath();
        descend(bucket.rootPage(), first);
        return settle(first);
    }

    private void leavePath() {
        depth = 0;
        leaf = null;
    }

    /** Moves to the first key greater than or equal to the given one. A stored key near the last one costs less. */
    public boolean seek(Bytes key) {
        boolean hadPath = depth > 0;
        int found = Check.present(toLeaf(key, /* waits= */ true)).search(key);
        if (found < 0 && hadPath) { // its pages may have a damaged key, which only the root's path gets around
            leavePath();
            found = Check.present(toLeaf(key, /* waits= */ true)).search(key);
        }
        index = found >= 0 ? found : -found - 1;
        return settle(true);
    }

    /** Whether the pages on the way to the key are in memory. Does not wait for the disk, and loses the position. */
    public boolean isCached(Bytes key) {
        return toLeaf(key, /* waits= */ false) != null;
    }

    /**
     * Goes up only as far as the key demands, and then down to its leaf, so it reads no page beside the key's path.
     * Unless it {@code waits}, it returns null at a page that is not in memory.
     */
    private @Nullable Page toLeaf(Bytes key, boolean waits) {
        Page page = leaf;
        leaf = null;
        while (page == null || !page.isFresh() || !page.surrounds(key)) {
            if (depth == 0) {
                page = waits || bucket.isCached(bucket.root()) ? bucket.rootPage() : null;
                break;
            }
            page = pages[--depth];
        }
        while (page != null && !page.leaf) {
            int at = page.childFor(key);
            push(page, at);
            page = waits || bucket.isCached(page.child(at)) ? bucket.load(page.child(at)) : null;
        }
        leaf = page;
        return page;
    }

    public boolean next() {
        return step(true);
    }

    public boolean prev() {
        return step(false);
    }

    private boolean step(boolean forward) {
        Page page = leaf;
        if (page == null) return false;
        index += forward ? 1 : -1;
        if (image == null) page.recheck(); // the cursor may have rested for long
        return settle(forward);
    }

    /** A copy of the key. */
    public Bytes key() {
        Page page = here();
        LeafImage copy = image(page);
        return copy == null ? page.key(index) : copy.key(index);
    }

    /** A copy of the value. */
    public Bytes value() {
        Page page = here();
        LeafImage copy = image(page);
        return copy == null ? page.value(index) : copy.value(index);
    }

    private @Nullable LeafImage image(Page page) {
        if (copies != Copies.SINGLE && imaged != page) {
            imaged = page;
            image = copies == Copies.PASSING ? LeafImage.passing(page) : LeafImage.of(page);
        }
        return image;
    }

    /**
     * Visits the current and following key-value pairs, page by page. Intended for bulk reads.
     *
     * @param to the exclusive end key, or null for the end of the bucket
     * @param visitor returns whether to continue
     */
    public void rest(@Nullable Bytes to, BiPredicate<Bytes, Bytes> visitor) {
        do {
            Page page = here();
            LeafImage copy = image(page);
            for (; index < page.count; index++) {
                Bytes key = copy == null ? page.key(index) : copy.key(index);
                if (to != null && key.compareTo(to) >= 0) return;
                if (!visitor.test(key, copy == null ? page.value(index) : copy.value(index))) return;
            }
        } while (settle(true));
    }

    /** Ends a {@link BoltBucket#pass}. */
    public void finish() {
        if (prefetch != null) prefetch.finish();
    }

    /** The length of the value, in bytes. */
    public int valueLength() {
        return here().valueLength(index);
    }

    /** Compares the current key with another, without copying; negative if the current key is smaller. */
    public int compareKey(Bytes other) {
        return here().compareKey(index, other);
    }

    public boolean isBucket() {
        return here().isBucket(index);
    }

    BoltBucket bucket() {
        return bucket.nested(here(), index);
    }

    private Page here() {
        Page page = leaf;
        if (page == null) throw new IllegalStateException("cursor is not positioned on a key");
        return page;
    }

    /** Moves past leaf boundaries and empty leaves until it finds a key or runs out of pages. */
    private boolean settle(boolean forward) {
        Page page = leaf;
        while (page != null && (index < 0 || index >= page.count)) page = neighbour(page, forward);
        leaf = page;
        return page != null;
    }

    private @Nullable Page neighbour(Page of, boolean forward) {
        int leafDepth = depth;
        leaf = null; // if a load fails, the path is no longer its own
        while (depth > 0) {
            Page branch = pages[depth - 1];
            if (branch == null) throw new IllegalStateException("no page on the path");
            int at = indexes[depth - 1] + (forward ? 1 : -1);
            depth--;
            if (at < 0 || at >= branch.count) continue;
            branch.recheck();
            push(branch, at);
            if (prefetch != null && forward && depth == leafDepth) prefetch.before(branch, at, of.span);
            long id = branch.child(at);
            // The reader reads ahead, which on the way back would fetch each page several times.
            return descend(passing != null && forward ? bucket.loadPassing(passing, id) : bucket.load(id), forward);
        }
        return null;
    }

    private Page descend(Page from, boolean toFirst) {
        Page page = from;
        while (!page.leaf) {
            int at = toFirst ? 0 : page.count - 1;
            push(page, at);
            page = bucket.load(page.child(at));
        }
        leaf = page;
        index = toFirst ? 0 : page.count - 1;
        return page;
    }

    private void push(Page page, int at) {
        if (depth == DEPTH_MAX) throw BoltException.corrupt(page.id, "is too deep in the tree");
        if (depth == indexes.length) {
            pages = Arrays.copyOf(pages, depth * 2);
            indexes = Arrays.copyOf(indexes, depth * 2);
        }
        pages[depth] = page;
        indexes[depth++] = at;
    }
}
