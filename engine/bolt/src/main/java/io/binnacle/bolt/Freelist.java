package io.binnacle.bolt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

/**
 * Tracks free pages, which the writer may reuse, and pending pages, which a snapshot may still reference. Owned by the
 * writer's thread.
 *
 * <p>Invariants: no ID is both free and pending, or pending twice; IDs 0 and 1 are neither.
 */
final class Freelist {

    /** Spans of this length or more share one hint. */
    private static final int HINTS = 64;

    private final BitSet free = new BitSet();
    private int freeCount;
    /** Ascending by transaction. */
    private final List<Pending> pending = new ArrayList<>();

    private int pendingCount;
    /** For span length n: no free run of n pages or more starts below {@code hints[n]}. */
    private final int[] hints = new int[HINTS];
    /**
     * The lowest page added since the hints were last updated. Any run it completes starts less than one span before
     * it.
     */
    private int lowestAdded = Integer.MAX_VALUE;
    /**
     * Indexed by a span's first page: the transaction that allocated it from the freelist since the file was opened, or
     * 0 if none.
     */
    private long[] allocatedBy = new long[0];

    /** Pages freed by one transaction, with the transactions that had allocated them. */
    private static final class Pending {
        final long txid;
        long[] ids = new long[16];
        long[] allocatedBy = new long[16];
        int count;
        /** The start of the last gap tried. Nothing more can be freed until another reader closes. */
        long lastGapBegin = -1;

        Pending(long txid) {
            this.txid = txid;
        }

        void add(long id, long allocator) {
            if (count == ids.length) {
                ids = Arrays.copyOf(ids, count * 2);
                allocatedBy = Arrays.copyOf(allocatedBy, count * 2);
            }
            ids[count] = id;
            allocatedBy[count++] = allocator;
        }
    }

    /** The number of pages available for reuse. */
    int freeCount() {
        return freeCount;
    }

    /** The number of freed pages that snapshots may still reference. */
    int pendingCount() {
        return pendingCount;
    }

    /** Adds a free page at load. */
    void add(long id) {
        int at = Math.toIntExact(id);
        if (free.get(at)) return;
        free.set(at);
        freeCount++;
        lowestAdded = Math.min(lowestAdded, at);
    }

    /**
     * Allocates the lowest run of {@code span} pages to a transaction.
     *
     * @return its first page, or 0 if there is no such run
     */
    long allocate(long txid, int span) {
        long start = borrow(span, Long.MAX_VALUE);
        if (start != 0) remember((int) start, txid);
        return start;
    }

    /** Takes the run that {@link #allocate} would, if it ends below the given page; otherwise returns 0. */
    long borrow(int span, long below) {
        int start = firstFit(span);
        if (start < 0 || (long) start + span > below) return 0;
        free.clear(start, start + span);
        freeCount -= span;
        return start;
    }

    void giveBack(long start, int span) {
        for (long id = start; id < start + span; id++) add(id);
    }

    /** The first page that {@link #allocate} would choose, or -1 if nothing fits. */
    private int firstFit(int span) {
        if (lowestAdded != Integer.MAX_VALUE) {
            for (int each = 1; each < HINTS; each++) {
                hints[each] = Math.min(hints[each], Math.max(lowestAdded - each + 1, 0));
            }
            lowestAdded = Integer.MAX_VALUE;
        }
        int hint = Math.min(span, HINTS - 1);
        int start = free.nextSetBit(hints[hint]);
        while (start >= 0) {
            int used = free.previousClearBit(start + span - 1); // a search forwards could cross gigabytes
            if (used < start) {
                if (span < HINTS) hints[span] = start;
                return start;
            }
            start = free.nextSetBit(used);
        }
        if (span < HINTS) hints[span] = free.length();
        return -1;
    }

    /** Marks a span's pages as pending under the transaction that freed them. */
    void free(long txid, long id, int span) {
        free(txid, id, span, 0);
    }

    /**
     * Marks a span as pending, with the allocating transaction to assume if it has not been allocated from this
     * freelist since the file was opened.
     */
    void free(long txid, long id, int span, long otherwise) {
        int at = (int) id;
        long allocator = otherwise;
        if (at < allocatedBy.length && allocatedBy[at] != 0) {
            allocator = allocatedBy[at];
            allocatedBy[at] = 0;
        }
        Pending mine = pending.isEmpty() ? null : pending.getLast();
        if (mine == null || mine.txid != txid) {
            mine = new Pending(txid);
            pending.add(mine);
        }
        for (long page = id; page < id + span; page++) mine.add(page, allocator);
        pendingCount += span;
    }

    /** Undoes the frees of a rolled-back transaction. */
    void forget(long txid) {
        if (pending.isEmpty() || pending.getLast().txid != txid) return;
        Pending mine = pending.removeLast();
        pendingCount -= mine.count;
        for (int index = 0; index < mine.count; index++) {
            if (mine.allocatedBy[index] != 0) remember((int) mine.ids[index], mine.allocatedBy[index]);
        }
    }

    /**
     * Releases pending pages that no snapshot can reach.
     *
     * @param readers the transaction IDs of the open snapshots, ascending
     */
    void release(long[] readers) {
        long begin = readers.length == 0 ? Long.MAX_VALUE : readers[0];
        releaseUpTo(begin - 1);
        for (long reader : readers) {
            releaseGap(begin, reader - 1);
            begin = reader + 1;
        }
        if (readers.length > 0) releaseGap(begin, Long.MAX_VALUE);
    }

    private void releaseUpTo(long txid) {
        for (Iterator<Pending> each = pending.iterator(); each.hasNext(); ) {
            Pending one = each.next();
            if (one.txid > txid) break;
            for (int index = 0; index < one.count; index++) add(one.ids[index]);
            pendingCount -= one.count;
            each.remove();
        }
    }

    /** Releases pages that were both allocated and freed within a gap between readers. */
    private void releaseGap(long begin, long end) {
        if (begin > end) return;
        for (Iterator<Pending> each = pending.iterator(); each.hasNext(); ) {
            Pending one = each.next();
            if (one.txid < begin || one.lastGapBegin == begin) continue;
            if (one.txid > end) break;
            int kept = 0;
            for (int index = 0; index < one.count; index++) {
                long allocator = one.allocatedBy[index];
                if (allocator >= begin && allocator <= end) {
                    add(one.ids[index]);
                    continue;
                }
                one.ids[kept] = one.ids[index];
                one.allocatedBy[kept++] = allocator;
            }
            pendingCount -= one.count - kept;
            one.count = kept;
            one.lastGapBegin = begin;
            if (kept == 0) each.remove();
        }
    }

    /**
     * Drops the free pages at the end of the file.
     *
     * @return the new high-water mark
     */
    long trim(long hwm) {
        int end = free.previousClearBit((int) hwm - 1) + 1;
        free.clear(end, (int) hwm);
        freeCount -= (int) hwm - end;
        return end;
    }

    /** All free and pending pages, as stored in a persisted freelist. */
    BitSet all() {
        BitSet all = (BitSet) free.clone();
        for (Pending one : pending) {
            for (int index = 0; index < one.count; index++) all.set((int) one.ids[index]);
        }
        return all;
    }

    /** The pages of a range that are neither free nor pending. Bit 0 stands for {@code from}. */
    BitSet used(long from, long to) {
        BitSet used = free.get((int) from, (int) to);
        used.flip(0, (int) (to - from));
        for (Pending one : pending) {
            for (int index = 0; index < one.count; index++) {
                if (one.ids[index] >= from) used.clear((int) (one.ids[index] - from));
            }
        }
        return used;
    }

    private void remember(int id, long txid) {
        if (id >= allocatedBy.length) allocatedBy = Arrays.copyOf(allocatedBy, Math.max(id + 1024, id + id / 2));
        allocatedBy[id] = txid;
    }
}
