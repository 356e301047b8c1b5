package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** A bulk copy of a leaf page, whose keys and values are slices of one array. */
final class LeafImage {

    private final long id;
    private final byte[] bytes;

    private LeafImage(long id, byte[] bytes) {
        this.id = id;
        this.bytes = bytes;
    }

    /**
     * Copies a page. Returns null for a page with overflow, which usually holds one large value.
     *
     * @param used an image whose array may be overwritten, or null for a long-lived image
     */
    static @Nullable LeafImage of(Page page, @Nullable LeafImage used) {
        if (page.span != 1) return null;
        int length = page.memory.capacity() - page.base;
        byte[] bytes = used != null && used.bytes.length == length ? used.bytes : new byte[length];
        page.memory.get(page.base, bytes);
        return new LeafImage(page.id, bytes);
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
        if (at < 0 || length < 0 || length > bytes.length - at) {
            throw BoltException.corrupt(id, "element " + index + " lies outside");
        }
        return Bytes.of(bytes, at, length);
    }

    /** Reads a little-endian int. Done by hand, since this runs long before the JIT has optimized it. */
    private int number(int at) {
        return (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8 | (bytes[at + 2] & 0xff) << 16 | bytes[at + 3] << 24;
    }
}
