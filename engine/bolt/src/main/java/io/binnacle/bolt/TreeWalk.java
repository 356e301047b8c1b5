package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.io.PageSource;
import java.util.BitSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Visits every page reachable from a root, including nested buckets, parents first. Reaching a page twice counts as
 * corruption, so the walk always terminates. Excessive depth also counts as corruption.
 */
final class TreeWalk {

    private final Pages pages;
    private final long hwm;
    private final BitSet reached = new BitSet();

    private final Prefetch prefetch;

    /** The root of a tree that {@link #visitPairs} has walked already, until its bucket is met; otherwise 0. */
    private long walked;

    private long unsummed;
    private long firstLeaf;

    TreeWalk(Pages pages, long hwm) {
        this.pages = pages;
        this.hwm = hwm;
        this.prefetch = new Prefetch(pages, false);
    }

    /** Calls the visitor once per page, which it must not keep. */
    void visit(long root, Consumer<Page> visitor) {
        visit(root, pages.passing(), visitor, 0);
    }

    /** Walks one bucket ahead of the others, and passes its pairs on in order. Their memory is reused. */
    void visitPairs(BoltBucket bucket, BiConsumer<Bytes, Bytes> visitor) {
        Consumer<Page> leaves = page -> {
            if (page.leaf) visitPairs(page, visitor);
        };
        if (bucket.isInline()) {
            leaves.accept(bucket.rootPage());
        } else {
            visit(bucket.root(), leaves);
        }
        walked = bucket.root();
    }

    private void visitPairs(Page leaf, BiConsumer<Bytes, Bytes> visitor) {
        if (firstLeaf == 0) firstLeaf = leaf.id;
        // In a file that outgrows memory, what the kernel reads ahead may be gone again before the walk needs it.
        if (!pages.isScattered() && !pages.isCached(firstLeaf, 1)) pages.scattered();
        LeafImage copy = LeafImage.passing(leaf);
        for (int at = 0; at < leaf.count; at++) {
            visitor.accept(copy == null ? leaf.key(at) : copy.key(at), copy == null ? leaf.value(at) : copy.value(at));
        }
    }

    private Page visit(long root, PageSource.Reader reader, Consumer<Page> visitor, int depth) {
        if (depth > BoltCursor.DEPTH_MAX) throw BoltException.corrupt(root, "is too deep in the tree");
        Page page = pages.loadPassing(reader, root, hwm);
        for (int at = (int) root; at < root + page.span; at++) {
            if (reached.get(at)) throw BoltException.corrupt(at, "multiple references");
            reached.set(at);
        }
        if (!page.hasChecksum()) unsummed += page.span;
        visitor.accept(page);
        if (!page.leaf) {
            Page child = visit(page.child(0), reader, visitor, depth + 1);
            for (int index = 1; index < page.count; index++) {
                if (child.leaf) prefetch.before(page, index, child.span);
                page.recheck();
                child = visit(page.child(index), reader, visitor, depth + 1);
            }
        } else if (!page.plain) {
            visitBuckets(page, visitor, depth);
        }
        return page;
    }

    /**
     * Kept separate because most pages have no buckets, and the walk's hot path is JIT-compiled while everything waits
     * for it.
     */
    private void visitBuckets(Page page, Consumer<Page> visitor, int depth) {
        for (int index = 0; index < page.count; index++) {
            if (!page.isBucket(index)) continue;
            long below = page.memory.getLong(page.valueAt(index));
            if (below == walked) {
                walked = 0;
            } else if (below != 0) {
                visit(below, pages.passing(), visitor, depth + 1);
            }
        }
    }

    /** How many of the pages visited have no checksum, overflow pages included. */
    long unsummed() {
        return unsummed;
    }

    /** Ids of all pages visited, overflow pages included. */
    BitSet reached() {
        return reached;
    }
}
