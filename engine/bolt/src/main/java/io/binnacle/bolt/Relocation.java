package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the pages to rewrite in one step of online defragmentation: those with the highest IDs, as long as lower free
 * pages exist for them and their ancestors. Reads all branch pages, but only the leaves it may move. Owned by the
 * writer's thread.
 */
final class Relocation {

    /**
     * A page to be rewritten.
     *
     * @param bucket the bucket it belongs to, or null for the root bucket
     * @param firstKey a key whose search path leads to it
     * @param span the number of pages it spans
     */
    record Move(@Nullable Bytes bucket, Bytes firstKey, long pageId, int span) {}

    /** A page and its path from the root; the whole path is rewritten with the page. */
    private record Place(Move move, @Nullable Place above) {}

    private final Pages pages;
    private final Meta base;
    private final BitSet free;
    private final Freelist freelist;
    private final long hwm;
    private final List<Place> candidates = new ArrayList<>();
    /** Pages below this ID are not moved in this step. */
    private long lowest;

    Relocation(Pages pages, Freelist freelist, Meta base, long hwm) {
        this.pages = pages;
        this.base = base;
        this.free = freelist.freeCopy();
        this.freelist = freelist;
        this.hwm = hwm;
    }

    /** At most {@code maxPages} pages, highest first. */
    List<Move> choose(int maxPages) {
        if (free.isEmpty() || maxPages <= 0) return List.of();
        long packedEnd = hwm - freelist.freeCount() - freelist.pendingCount();
        BitSet unused = freelist.all();
        lowest = hwm;
        // A second pass is rare. It is needed if the range holds only overflow pages of a value that starts lower, or
        // the freelist's own pages.
        for (long live = maxPages; candidates.isEmpty() && lowest > packedEnd; live *= 4) {
            lowest = Math.max(packedEnd, highest(live, unused));
            visit(new Place(new Move(null, Bytes.EMPTY, base.root(), 1), null));
        }
        candidates.sort(
                Comparator.comparingLong((Place place) -> place.move().pageId()).reversed());
        List<Move> chosen = new ArrayList<>();
        Set<Long> rewritten = new HashSet<>();
        int moved = 0;
        for (Place place : candidates) {
            if (moved >= maxPages) break;
            Move move = place.move();
            // no lower run is long enough; a shorter span may still fit
            if (!take(move.span(), move.pageId())) continue;
            rewritten.add(move.pageId());
            if (!takeWay(place.above(), rewritten)) break;
            chosen.add(move);
            moved += move.span();
        }
        return Collections.unmodifiableList(chosen);
    }

    /**
     * The lowest of the {@code live} highest in-use pages. Derived from the unused set, so that the tree walk need load
     * only those pages.
     */
    private long highest(long live, BitSet unused) {
        int at = (int) hwm;
        for (long count = 0; count < live && at > 0; count++) at = unused.previousClearBit(at - 1);
        return at;
    }

    private boolean takeWay(@Nullable Place from, Set<Long> rewritten) {
        for (Place above = from; above != null; above = above.above()) {
            if (rewritten.add(above.move().pageId()) && !take(above.move().span(), Long.MAX_VALUE)) return false;
        }
        return true;
    }

    /** Simulates the allocation that the rewrite will make: the lowest fit that ends below the given page. */
    private boolean take(int span, long below) {
        int start = free.nextSetBit(0);
        while (start >= 0 && start + (long) span <= below) {
            int end = free.nextClearBit(start);
            if (end - start >= span) {
                free.clear(start, start + span);
                return true;
            }
            start = free.nextSetBit(end);
        }
        return false;
    }

    private void visit(Place unsized) {
        Page page = pages.load(unsized.move().pageId(), base.hwm());
        Move sized = new Move(unsized.move().bucket(), unsized.move().firstKey(), page.id, page.span);
        Place place = new Place(sized, unsized.above());
        if (page.id >= lowest) candidates.add(place);
        if (page.leaf) {
            if (sized.bucket() == null) visitBuckets(page, place);
            return;
        }
        boolean childrenAreLeaves = pages.load(page.child(0), base.hwm()).leaf; // all leaves are at the same depth
        boolean skipLow = childrenAreLeaves && sized.bucket() != null;
        for (int index = 0; index < page.count; index++) {
            long child = page.child(index);
            if (skipLow && child < lowest) continue;
            visit(new Place(new Move(sized.bucket(), page.key(index), child, 1), place));
        }
    }

    private void visitBuckets(Page leaf, Place place) {
        for (int index = 0; index < leaf.count; index++) {
            if (!leaf.isBucket(index)) continue;
            long root = leaf.memory.getLong(leaf.valueAt(index));
            if (root != 0) visit(new Place(new Move(leaf.key(index), Bytes.EMPTY, root, 1), place));
        }
    }
}
