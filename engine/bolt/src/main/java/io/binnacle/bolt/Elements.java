package io.binnacle.bolt;

import io.binnacle.base.Bytes;

/** What a commit splits into pages. */
sealed interface Elements permits Node, Appendix {

    int count();

    Bytes key(int index);

    /** Size of one element with its key and value. */
    long elementBytes(int index);

    /** Writes page header, elements and data of [from, to); the caller ends the page. */
    void write(PageSink sink, int from, int to, long id, int span);

    /** The serialized size of a page holding the elements [from, to), without its checksum. */
    default long sizeOf(int from, int to) {
        long size = Page.HEADER_BYTES;
        for (int index = from; index < to; index++) size += elementBytes(index);
        return size;
    }
}
