package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.jspecify.annotations.Nullable;

/** A copy of a leaf page, made at once; its keys and values are parts of one array. */
final class LeafImage {

    private final byte[] bytes;

    private LeafImage(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * The image; null for a page that overflows, which is mostly one large value.
     *
     * @param used its memory is written over; null for an image that is to last
     */
    static @Nullable LeafImage of(Page page, @Nullable LeafImage used) {
        if (page.span != 1) return null;
        int length = (int) (page.memory.byteSize() - page.base);
        byte[] bytes = used != null && used.bytes.length == length ? used.bytes : new byte[length];
        MemorySegment.copy(page.memory, ValueLayout.JAVA_BYTE, page.base, bytes, 0, bytes.length);
        return new LeafImage(bytes);
    }

    Bytes key(int index) {
        int element = Page.HEADER_BYTES + index * Page.ELEMENT_BYTES;
        return Bytes.of(bytes, element + number(element + 4), number(element + 8));
    }

    Bytes value(int index) {
        int element = Page.HEADER_BYTES + index * Page.ELEMENT_BYTES;
        return Bytes.of(bytes, element + number(element + 4) + number(element + 8), number(element + 12));
    }

    /** Four bytes, the lowest first; written out, since this runs long before it is compiled well. */
    private int number(int at) {
        return (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8 | (bytes[at + 2] & 0xff) << 16 | bytes[at + 3] << 24;
    }
}
