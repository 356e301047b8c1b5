package io.binnacle.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Lets tests imitate a bit that has flipped in memory before its page was written, which no checksum can show. */
public final class Forgery {

    private Forgery() {}

    /** Makes the checksum of the page around this position of a whole file match again, if that page has one. */
    public static void coverUp(byte[] file, int position) {
        ByteBuffer all = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int pageSize = Meta.decode(all).pageSize();
        int id = position / pageSize;
        while (id > 0 && all.getLong(id * pageSize) != id) id--;
        ByteBuffer memory =
                all.slice(id * pageSize, file.length - id * pageSize).order(ByteOrder.LITTLE_ENDIAN);
        if (memory.getShort(8) != Page.LEAF || !Checksum.isIn(memory, true)) return;
        Page leaf = new Page(memory, 0, id, true, memory.getShort(10) & 0xffff, 1 + memory.getInt(12));
        int gapAt = Page.HEADER_BYTES + leaf.count * Page.ELEMENT_BYTES;
        // The rest of a free leaf may have been overwritten or cut off.
        if (leaf.count > 0 && (long) leaf.span * pageSize <= memory.capacity() && gapAt < pageSize) {
            memory.putInt(gapAt, Checksum.of(memory, gapAt, leaf.usedBytes()));
        }
    }
}
