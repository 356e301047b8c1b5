package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the pages to rewrite in one step of online defragmentation: those with the highest IDs, as long as lower free
 * pages exist for them and their ancestors. Reads only those pages and the paths to them, so a step takes no longer in
 * a larger file. Owned by the writer's thread.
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

    /** The root page of a bucket, and the leaf of the root bucket that names it. Nulls stand for the root bucket. */
    private record Tree(
            @Nullable Bytes bucket, long root, @Nullable Place above) {}

    private record Run(long start, int span) {}

    private final Pages pages;
    private final Meta base;
    private final Freelist freelist;
    private final long hwm;
    private final List<Tree> trees = new ArrayList<>();

    /** Free pages that are borrowed for the trial. */
    private final List<Run> taken = new ArrayList<>();

    Relocation(Pages pages, Freelist freelist, Meta base, long hwm) {
        this.pages = pages;
        this.base = base;
        this.freelist = freelist;
        this.hwm = hwm;
    }

    /** At most {@code maxPages} pages, highest first. */
    List<Move> choose(int maxPages) {
        if (freelist.freeCount() == 0 || maxPages <= 0) return List.of();
        findTrees();
        List<Move> chosen = new ArrayList<>();
        Set<Long> rewritten = new HashSet<>();
        int moved = 0;
        for (Place place : highest(maxPages)) {
            if (moved >= maxPages) break;
            Move move = place.move();
            // no lower run is long enough; a shorter span may still fit
            if (!take(move.span(), move.pageId())) continue;
            rewritten.add(move.pageId());
            if (!takeWay(place.above(), rewritten)) break;
            chosen.add(move);
            moved += move.span();
        }
        for (Run run : taken) freelist.giveBack(run.start(), run.span());
        return List.copyOf(chosen);
    }

    private void findTrees() {
        Tree root = new Tree(null, base.root(), null);
        trees.add(root);
        BoltCursor names = new BoltBucket(pages, base.hwm(), base.root(), null).cursor();
        for (boolean more = names.first(); more; more = names.next()) {
            if (!names.isBucket() || names.bucket().isInline()) continue;
            trees.add(new Tree(names.key(), names.bucket().root(), descend(root, names.key(), 0)));
        }
    }

    /**
     * The tree's pages that begin among the highest {@code wanted} pages in use, in descending order. It looks further
     * if those are only the overflow of a value that starts lower, or the freelist's own pages.
     */
    private List<Place> highest(int wanted) {
        List<Place> found = new ArrayList<>();
        long packedEnd = hwm - freelist.freeCount() - freelist.pendingCount();
        long seen = 0;
        for (long to = hwm, window = 4L * wanted; to > packedEnd; to -= window, window *= 4) {
            long from = Math.max(packedEnd, to - window);
            BitSet used = freelist.used(from, to);
            for (int at = used.length() - 1; at >= 0; at = used.previousSetBit(at - 1)) {
                if (seen++ >= wanted && !found.isEmpty()) return found;
                if (!pages.isCached(from + at, 1)) {
                    int first = Math.max(used.previousClearBit(at), at - wanted) + 1;
                    pages.prefetch(from + first, at + 1L - first);
                }
                Place place = placeOf(from + at);
                if (place != null) found.add(place);
            }
        }
        return found;
    }

    /** Null unless a branch or leaf begins at this page. A value can imitate a header, so the trees must confirm it. */
    private @Nullable Place placeOf(long id) {
        Bytes key = firstKey(id);
        if (key == null) return null;
        for (Tree tree : trees) {
            Place place = descend(tree, key, id);
            if (place.move().pageId() == id) return place;
        }
        return null;
    }

    private @Nullable Bytes firstKey(long id) {
        ByteBuffer head = pages.bytes(id * pages.pageSize, pages.pageSize);
        if (head.getLong(0) != id) return null;
        if (head.getShort(10) == 0) return Bytes.EMPTY; // an empty root
        int element = Page.HEADER_BYTES + (head.getShort(8) == Page.LEAF ? 4 : 0);
        long at = id * pages.pageSize + Page.HEADER_BYTES + Integer.toUnsignedLong(head.getInt(element));
        int length = head.getInt(element + 4);
        if (length < 0 || length > BoltWriter.KEY_BYTES_MAX || at + length > hwm * pages.pageSize) return null;
        byte[] key = new byte[length];
        pages.bytes(at, length).get(0, key);
        return Bytes.of(key);
    }

    /** Follows a key down to the page with this ID, or else to a leaf. */
    private Place descend(Tree tree, Bytes key, long id) {
        Place place = tree.above();
        Page page = pages.load(tree.root(), base.hwm());
        for (int depth = 0; depth < BoltCursor.DEPTH_MAX; depth++) {
            place = new Place(new Move(tree.bucket(), key, page.id, page.span), place);
            if (page.leaf || page.id == id) return place;
            page = pages.load(page.child(page.childFor(key)), base.hwm());
        }
        throw BoltException.corrupt(page.id, "is too deep in the tree");
    }

    private boolean takeWay(@Nullable Place from, Set<Long> rewritten) {
        for (Place above = from; above != null; above = above.above()) {
            if (rewritten.add(above.move().pageId()) && !take(above.move().span(), Long.MAX_VALUE)) return false;
        }
        return true;
    }

    /** Tries the allocation that the rewrite will make: the lowest fit, which must end below the given page. */
    private boolean take(int span, long below) {
        long start = freelist.borrow(span, below);
        return start != 0 && taken.add(new Run(start, span));
    }
}
