package io.binnacle.sim.fault;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Imitates a bit that has flipped in memory before its page was written. See docs/formats/database.md. */
final class Forgery {
    private static final int PAGE_SIZE_AT = 24;
    private static final int LEAF = 2;
    /** The size of a page's header, and of an element. */
    private static final int ROW_BYTES = 16;

    private Forgery() {}

    /** Makes the checksum of the leaf around this position of a whole file match again, if that leaf has one. */
    static void coverUp(byte[] file, int position) {
        ByteBuffer all = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int pageSize = all.getInt(PAGE_SIZE_AT);
        int id = position / pageSize;
        while (id > 0 && all.getLong(id * pageSize) != id) id--;
        int page = id * pageSize;
        int last = page + ROW_BYTES * Short.toUnsignedInt(all.getShort(page + 10));
        int gap = last + ROW_BYTES;
        boolean summed = all.getInt(page + ROW_BYTES + 4) % ROW_BYTES != 0;
        if (all.getShort(page + 8) != LEAF || !summed || last == page || gap >= page + pageSize) return;
        int end = last + all.getInt(last + 4) + all.getInt(last + 8) + all.getInt(last + 12);
        if (end > file.length) return; // the rest of a free leaf may have been cut off
        CRC32C sum = new CRC32C();
        sum.update(file, page, gap - page);
        sum.update(file, gap + Integer.BYTES, end - gap - Integer.BYTES);
        all.putInt(gap, (int) sum.getValue());
    }
}
