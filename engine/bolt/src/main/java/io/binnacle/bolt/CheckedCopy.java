package io.binnacle.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies ranges of a snapshot's file, and checks every branch and leaf of which it hands out a byte. Free pages are
 * copied as they are. Thread-safe.
 */
final class CheckedCopy {

    private final Pages pages;
    private final long hwm;
    /** The first page of each branch and leaf. */
    private final BitSet starts = new BitSet();
    /** The last page that reached beyond a range. The next range usually begins with its rest. */
    private volatile @Nullable Page cut;

    /** Reads the branches, but only one leaf of each bucket. */
    CheckedCopy(BoltSnapshot snapshot) {
        this.pages = snapshot.pages();
        this.hwm = snapshot.meta().hwm();
        list(snapshot.meta().root());
        BoltCursor names = snapshot.root().cursor();
        for (boolean more = names.first(); more; more = names.next()) {
            if (names.isBucket() && !names.bucket().isInline())
                list(names.bucket().root());
        }
    }

    private void list(long root) {
        int height = 0;
        for (Page page = pages.load(root, hwm); !page.leaf; page = pages.load(page.child(0), hwm)) {
            if (++height > BoltCursor.DEPTH_MAX) throw BoltException.corrupt(page.id, "is too deep in the tree");
        }
        list(root, height);
    }

    /** All leaves of a tree are equally deep. */
    private void list(long id, int height) {
        if (starts.get((int) id)) throw BoltException.corrupt(id, "multiple references");
        starts.set((int) id);
        if (height == 0) return;
        Page page = pages.load(id, hwm);
        long[] children = new long[page.leaf ? 0 : page.count];
        for (int index = 0; index < children.length; index++) children[index] = page.child(index);
        for (long child : children) {
            if (height > 1 && !pages.isCached(child, 1)) pages.prefetch(child, 1); // the receiver is waiting
        }
        for (long child : children) list(child, height - 1);
    }

    /**
     * Fills all of a buffer from this offset of the file.
     *
     * @throws BoltException if a page is damaged, or the disk failed
     */
    void copy(long offset, ByteBuffer target) {
        pages.copy(offset, target.duplicate());
        long end = offset + target.capacity();
        int first = Math.max(0, starts.previousSetBit((int) (offset / pages.pageSize)));
        for (int id = starts.nextSetBit(first); id >= 0; id = starts.nextSetBit(id + 1)) {
            long at = (long) id * pages.pageSize;
            if (at >= end) return;
            if (at >= offset && isWhole(target, (int) (at - offset))) {
                pages.checkCopy(id, hwm, (from, length) -> part(target, from - offset, length));
            } else {
                copyCut(id, offset, target);
            }
        }
    }

    private boolean isWhole(ByteBuffer target, int at) {
        int room = (target.capacity() - at) / pages.pageSize;
        return room > 0
                && Integer.toUnsignedLong(part(target, at, Page.HEADER_BYTES).getInt(12)) < room;
    }

    private static ByteBuffer part(ByteBuffer target, long at, long length) {
        return target.slice((int) at, (int) length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Replaces the range's share of a page with bytes that were checked together with the rest. */
    private void copyCut(long id, long offset, ByteBuffer target) {
        Page page = cut;
        if (page == null || page.id != id) page = pages.load(id, hwm);
        cut = page;
        long at = id * pages.pageSize;
        long from = Math.max(at, offset);
        long to = Math.min(at + page.memory.capacity(), offset + target.capacity());
        if (from >= to) return;
        page.recheck();
        target.put((int) (from - offset), page.memory, (int) (from - at), (int) (to - from));
    }
}
