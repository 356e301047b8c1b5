package io.binnacle.bolt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads ahead of one scan. Neighbouring leaves can lie anywhere in the file, so the kernel cannot do that; their branch
 * page says where they are. The batches begin with one leaf and double, so a short scan reads little in vain. Not
 * thread-safe.
 */
final class Prefetch {
    /** A sync of the log may have to wait behind one batch. */
    private static final int BATCH_BYTES = 1 << 20;

    /** Leaves that were not in memory and follow each other in the file, by their first pages. */
    private record Run(long first, long last) {}

    private final Pages pages;
    private final boolean evicts;
    private final List<Run> runs = new ArrayList<>();
    private @Nullable Page branch;
    private int end;
    private int leaves = 1;

    /** With {@code evicts}, what a batch has brought into memory is dropped again after its use. */
    Prefetch(Pages pages, boolean evicts) {
        this.pages = pages;
        this.evicts = evicts;
    }

    /** Call before a leaf is loaded, with the span of the one before it. */
    void before(Page parent, int index, int span) {
        if ((parent == branch && index < end) || !pages.isScattered()) return;
        finish();
        branch = parent;
        end = Math.min(parent.count, index + leaves);
        leaves = Math.clamp(BATCH_BYTES / pages.pageSize / span, 1, 2 * leaves);
        for (int at = index; at < end; at++) {
            long id = parent.child(at);
            if (pages.isCached(id, 1)) continue;
            long gap = runs.isEmpty() ? 0 : id - runs.getLast().last();
            runs.add(new Run(gap > 0 && gap <= span ? runs.removeLast().first() : id, id));
        }
        for (Run run : runs) pages.prefetch(run.first(), run.last() + 1 - run.first());
        // Only a leaf's first page tells its length. The last leaf is left out, so that the scan can begin.
        for (Run run : runs.subList(0, Math.max(0, runs.size() - 1))) {
            pages.prefetch(run.last() + 1, pages.span(run.last()) - 1);
        }
    }

    /** Ends the current batch. */
    void finish() {
        if (evicts) {
            for (Run run : runs) pages.evict(run.first(), run.last() + pages.span(run.last()) - run.first());
        }
        runs.clear();
    }
}
