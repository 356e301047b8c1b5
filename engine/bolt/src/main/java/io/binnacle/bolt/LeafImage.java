package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** A bulk copy of a leaf page, whose keys and values are slices of one array. */
final class LeafImage {

    private static final int REUSED_BYTES_MAX = 256 << 10;

    private final long id;
    private final byte[] bytes;
    private final int pageBytes;

    private LeafImage(Page page, byte[] bytes) {
        this.id = page.id;
        this.bytes = bytes;
        this.pageBytes = lengthOf(page);
        page.memory.get(page.base, bytes, 0, pageBytes);
    }

    /** Copies a page for good. Returns null for a page with overflow, which a kept key would hold on to. */
    static @Nullable LeafImage of(Page page) {
        return page.span == 1 ? new LeafImage(page, new byte[lengthOf(page)]) : null;
    }

    /** Copies a page over an earlier image, if that is long enough. Returns null for a very long page. */
    static @Nullable LeafImage over(@Nullable LeafImage used, Page page) {
        int length = lengthOf(page);
        if (length > REUSED_BYTES_MAX) return null;
        return new LeafImage(page, used != null && used.bytes.length >= length ? used.bytes : new byte[length]);
    }

    private static int lengthOf(Page page) {
        return page.memory.capacity() - page.base;
    }

    Bytes key(int index) {
        int element = Page.HEADER_BYTES + index * Page.ELEMENT_BYTES;
        return slice(index, element + number(element + 4), number(element + 8));
    }

    Bytes value(int index) {
        int element = Page.HEADER_BYTES + index * Page.ELEMENT_BYTES;
        return slice(index, element + number(element + 4) + number(element + 8), number(element + 12));
    }

    private Bytes slice(int index, int at, int length) {
        if (at < 0 || length < 0 || length > pageBytes - at) {
            throw BoltException.corrupt(id, "element " + index + " lies outside");
        }
        return Bytes.of(bytes, at, length);
    }

    /** Reads a little-endian int. Done by hand, since this runs long before the JIT has optimized it. */
    private int number(int at) {
        return (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8 | (bytes[at + 2] & 0xff) << 16 | bytes[at + 3] << 24;
    }
}
