package io.binnacle.bolt;

import java.util.BitSet;

/**
 * The persisted list of free and pending pages: the page header followed by ascending 8-byte IDs. With 65,535 or more
 * IDs, the header's count is 0xFFFF and the first element holds the real count.
 */
final class FreelistPage {

    private static final int COUNT_OVERFLOW = 0xFFFF;

    private FreelistPage() {}

    /**
     * The number of pages for a list of {@code count} IDs. As in bbolt's estimate, an exact fit gets one extra page.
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
        sink.pad(id + span - 1);
    }

    /** Reads the IDs of a persisted freelist. */
    static BitSet read(Pages pages, long id, long hwm) {
        if (id < 2 || id >= hwm) throw BoltException.corrupt(id, "freelist lies outside 2.." + hwm);
        var memory = pages.bytes(id * pages.pageSize, pages.pageSize);
        int flags = memory.getShort(8) & 0xffff;
        if (flags != Page.FREELIST) {
            throw BoltException.corrupt(id, "invalid freelist page, page type is " + Integer.toHexString(flags));
        }
        memory = pages.bytes(id * pages.pageSize, (long) spanOf(pages, id, hwm) * pages.pageSize);
        long count = memory.getShort(10) & 0xffff;
        int at = Page.HEADER_BYTES;
        if (count == COUNT_OVERFLOW) {
            count = memory.getLong(at);
            at += Long.BYTES;
        }
        if (count < 0 || count > (memory.capacity() - at) / Long.BYTES) {
            throw BoltException.corrupt(id, "freelist of " + count + " ids does not fit");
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
        long span = 1
                + Integer.toUnsignedLong(
                        pages.bytes(id * pages.pageSize, pages.pageSize).getInt(12));
        if (id + span > hwm) throw BoltException.corrupt(id, "freelist extends past " + hwm);
        return (int) span;
    }
}
