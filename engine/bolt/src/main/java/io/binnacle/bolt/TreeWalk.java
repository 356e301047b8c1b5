package io.binnacle.bolt;

import java.util.BitSet;

/**
 * Visits every page reachable from a root, including nested buckets, parents first. Reaching a page twice counts as
 * corruption, so the walk always terminates. Excessive depth also counts as corruption.
 */
final class TreeWalk {

    /** Called once per page. */
    @FunctionalInterface
    interface Visitor {
        void page(Page page);
    }

    private final Pages pages;
    private final long hwm;
    private final BitSet reached = new BitSet();

    TreeWalk(Pages pages, long hwm) {
        this.pages = pages;
        this.hwm = hwm;
    }

    void visit(long root, Visitor visitor) {
        visit(root, visitor, 0);
    }

    private void visit(long root, Visitor visitor, int depth) {
        if (depth > BoltCursor.DEPTH_MAX) throw BoltException.corrupt(root, "is too deep in the tree");
        Page page = pages.load(root, hwm);
        for (int at = (int) root; at < root + page.span; at++) {
            if (reached.get(at)) throw BoltException.corrupt(at, "multiple references");
            reached.set(at);
        }
        visitor.page(page);
        if (!page.leaf) {
            for (int index = 0; index < page.count; index++) visit(page.child(index), visitor, depth + 1);
        } else if (!page.plain) {
            visitBuckets(page, visitor, depth);
        }
    }

    /**
     * Kept separate because most pages have no buckets, and the walk's hot path is JIT-compiled while everything waits
     * for it.
     */
    private void visitBuckets(Page page, Visitor visitor, int depth) {
        for (int index = 0; index < page.count; index++) {
            if (!page.isBucket(index)) continue;
            long below = page.memory.getLong(page.valueAt(index));
            if (below != 0) visit(below, visitor, depth + 1);
        }
    }

    /** Ids of all pages visited, overflow pages included. */
    BitSet reached() {
        return reached;
    }
}
