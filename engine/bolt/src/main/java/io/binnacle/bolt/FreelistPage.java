package io.binnacle.bolt;

import java.util.BitSet;

/**
 * The persisted list of free and pending pages: the page header followed by ascending 8-byte IDs. With 65,535 or more
 * IDs, the header's count is 0xFFFF and the first element holds the real count. The checksum follows the last ID, where
 * bbolt leaves zeros. The list is stored only for bbolt; our own writer finds the free pages by a walk.
 */
final class FreelistPage {

    private static final int COUNT_OVERFLOW = 0xFFFF;

    private FreelistPage() {}

    /**
     * The number of pages for a list of {@code count} IDs. As in bbolt's estimate, an exact fit gets one extra page,
     * which leaves room for the checksum.
     */
    static int span(long count, int pageSize) {
        long size = Page.HEADER_BYTES + Long.BYTES * count + (count >= COUNT_OVERFLOW ? Long.BYTES : 0);
        return Math.toIntExact(size / pageSize + 1);
    }

    static void write(PageSink sink, long id, int span, BitSet ids) {
        int count = ids.cardinality();
        sink.header(id, Page.FREELIST, Math.min(count, COUNT_OVERFLOW), span - 1);
        if (count >= COUNT_OVERFLOW) sink.number(count);
        for (int page = ids.nextSetBit(0); page >= 0; page = ids.nextSetBit(page + 1)) sink.number(page);
        sink.gap();
        sink.end(id + span - 1);
    }

    /** Reads the IDs of a persisted freelist. */
    static BitSet read(Pages pages, long id, long hwm) {
        var memory = pages.bytes(id * pages.pageSize, (long) spanOf(pages, id, hwm) * pages.pageSize);
        int flags = memory.getShort(8) & 0xffff;
        if (flags != Page.FREELIST) {
            throw BoltException.corrupt(id, "invalid freelist page, page type is " + Integer.toHexString(flags));
        }
        long count = memory.getShort(10) & 0xffff;
        int at = Page.HEADER_BYTES;
        if (count == COUNT_OVERFLOW) {
            count = memory.getLong(at);
            at += Long.BYTES;
        }
        if (count < 0 || count > (memory.capacity() - at) / Long.BYTES) {
            throw BoltException.corrupt(id, "freelist of " + count + " ids does not fit");
        }
        int gapAt = at + Long.BYTES * (int) count;
        boolean summed = gapAt + Long.BYTES <= memory.capacity() && memory.getLong(gapAt) != 0;
        if (summed && !Checksum.matches(memory, gapAt, gapAt + Checksum.GAP_BYTES)) {
            throw BoltException.corrupt(id, "does not match its checksum");
        }
        BitSet ids = new BitSet();
        for (int index = 0; index < count; index++) {
            long free = memory.getLong(at + Long.BYTES * index);
            if (free < 2 || free >= hwm) {
                throw BoltException.corrupt(id, "freelist holds page " + Long.toUnsignedString(free));
            }
            if (ids.get((int) free)) throw BoltException.corrupt(id, "freelist holds page " + free + " twice");
            ids.set((int) free);
        }
        return ids;
    }

    /** The number of pages a persisted freelist occupies. */
    static int spanOf(Pages pages, long id, long hwm) {
        if (id < 2 || id >= hwm) throw BoltException.corrupt(id, "freelist lies outside 2.." + hwm);
        long span = 1
                + Integer.toUnsignedLong(
                        pages.bytes(id * pages.pageSize, pages.pageSize).getInt(12));
        if (id + span > hwm) throw BoltException.corrupt(id, "freelist extends past " + hwm);
        return (int) span;
    }
}
