package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A bulk copy of a leaf page, whose keys and values are slices of one array. */
final class LeafImage {

    private final long id;
    private final byte[] bytes;
    private final int pageBytes;

    private LeafImage(long id, byte[] bytes, int pageBytes) {
        this.id = id;
        this.bytes = bytes;
        this.pageBytes = pageBytes;
    }

    /** Copies a page for good. Returns null for a page with overflow, which a kept key would hold on to. */
    static @Nullable LeafImage of(Page page) {
        if (page.span != 1) return null;
        int length = page.memory.capacity() - page.base;
        return new LeafImage(page.id, page.copy(page.base, length).array(), length);
    }

    /** Like {@link #of}, but shares the copy that a {@linkplain Pages#passing pass} has made, while that lasts. */
    static @Nullable LeafImage passing(Page page) {
        ByteBuffer memory = page.memory;
        boolean copied = page.base == 0 && memory.hasArray() && memory.arrayOffset() == 0;
        return copied ? new LeafImage(page.id, memory.array(), memory.capacity()) : of(page);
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
