package io.binnacle.bolt;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The checksum of a page, in a gap that bbolt reads past. See docs/formats/database.md.
 *
 * <pre>
 * header | elements | u32 CRC-32C | "gap" | keys and values
 * </pre>
 *
 * <p>The sum covers the page from its ID to its last value, except for its own four bytes.
 */
final class Checksum {

    /** Three bits are set in this number, so no single flip makes an offset behind the gap a multiple of 16. */
    static final int GAP_BYTES = 7;

    /** An empty leaf has this where others have their first offset, so it begins with the same four low bits. */
    static final byte[] TAG = {'g', 'a', 'p'};

    /** A fault of the mapping during a copy is an error that can be reported. Inside the CRC it would end the JVM. */
    private static final ThreadLocal<byte[]> PIECE = ThreadLocal.withInitial(() -> new byte[4096]);

    private Checksum() {}

    /** Whether a branch or leaf has a checksum. The gap's own bytes have no say, since they may be the damaged ones. */
    static boolean isIn(ByteBuffer page, boolean leaf) {
        return page.get(Page.HEADER_BYTES + (leaf ? Integer.BYTES : 0)) % Page.ELEMENT_BYTES != 0;
    }

    /** Whether the sum at {@code gapAt} is that of the page's bytes up to {@code end}. */
    static boolean matches(ByteBuffer page, int gapAt, int end) {
        return page.getInt(gapAt) == of(page, gapAt, end);
    }

    /** Fills the gap of a page that ends with it. */
    static void append(ByteBuffer page, int gapAt) {
        page.put(gapAt + Integer.BYTES, TAG).putInt(gapAt, of(page, gapAt, gapAt + GAP_BYTES));
    }

    static int of(ByteBuffer page, int gapAt, int end) {
        CRC32C sum = new CRC32C();
        add(sum, page, 0, gapAt);
        add(sum, page, gapAt + Integer.BYTES, end);
        return (int) sum.getValue();
    }

    private static void add(CRC32C sum, ByteBuffer page, int from, int to) {
        if (page.hasArray()) {
            sum.update(page.array(), page.arrayOffset() + from, to - from);
            return;
        }
        byte[] piece = PIECE.get();
        for (int at = from, length; at < to; at += length) {
            length = Math.min(piece.length, to - at);
            page.get(at, piece, 0, length);
            sum.update(piece, 0, length);
        }
    }
}
