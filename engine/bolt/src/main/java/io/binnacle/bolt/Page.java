package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/**
 * An in-memory view of a branch or leaf page, or of the leaf inside an inline bucket's value. Immutable; valid while
 * the snapshot it was read from is pinned.
 */
final class Page {

    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREELIST = 0x10;
    /** Leaf element flag: the value is a bucket. */
    static final int BUCKET_ELEMENT = 0x01;
    /** The size of the bucket header (root and sequence) that precedes an inline page. */
    static final int BUCKET_HEADER_BYTES = 16;

    static final ValueLayout.OfShort U16 = ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    static final ValueLayout.OfInt U32 = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    static final ValueLayout.OfLong U64 = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    /** Reads eight key bytes as a number with the same sort order. */
    private static final ValueLayout.OfLong ORDERED_BYTES =
            ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

    final MemorySegment memory;
    final long base;
    /** 0 for an inline page. */
    final long id;

    final boolean leaf;
    final int count;
    /** The number of pages it spans, at least 1. */
    final int span;
    /** Whether the page is known to hold no nested buckets. For use by the caller that loaded it. */
    boolean plain;

    Page(MemorySegment memory, long base, long id, boolean leaf, int count, int span) {
        this.memory = memory;
        this.base = base;
        this.id = id;
        this.leaf = leaf;
        this.count = count;
        this.span = span;
    }

    /** Reads and validates the inline leaf in the bucket value at {@code valueAt}. */
    static Page inline(MemorySegment memory, long valueAt, int valueLength, long holder) {
        long base = valueAt + BUCKET_HEADER_BYTES;
        int length = valueLength - BUCKET_HEADER_BYTES;
        if (length < HEADER_BYTES) throw BoltException.corrupt(holder, "inline bucket of " + valueLength + " bytes");
        int flags = memory.get(U16, base + 8) & 0xffff;
        if (flags != LEAF) {
            throw BoltException.corrupt(
                    holder, "inline bucket has unexpected type/flags: " + Integer.toHexString(flags));
        }
        Page page = new Page(memory, base, 0, true, memory.get(U16, base + 10) & 0xffff, 1);
        new PageCheck().check(page, length, holder, Long.MAX_VALUE);
        return page;
    }

    int flags(int index) {
        return memory.get(U32, element(index));
    }

    boolean isBucket(int index) {
        return (flags(index) & BUCKET_ELEMENT) != 0;
    }

    long keyAt(int index) {
        long element = element(index);
        long at = element + Integer.toUnsignedLong(memory.get(U32, leaf ? element + 4 : element));
        inside(index, at, 0);
        return at;
    }

    int keyLength(int index) {
        return inside(index, keyAt(index), memory.get(U32, leaf ? element(index) + 8 : element(index) + 4));
    }

    long valueAt(int index) {
        return keyAt(index) + keyLength(index);
    }

    int valueLength(int index) {
        return inside(index, valueAt(index), memory.get(U32, element(index) + 12));
    }

    /** Returns the length if that range lies in the page. A validated page can be evicted and come back damaged. */
    private int inside(int index, long at, int length) {
        if (at + Integer.toUnsignedLong(length) > memory.byteSize()) {
            throw BoltException.corrupt(id, "element " + index + " lies outside");
        }
        return length;
    }

    long child(int index) {
        return memory.get(U64, element(index) + 8);
    }

    Bytes key(int index) {
        return copy(keyAt(index), keyLength(index));
    }

    Bytes value(int index) {
        return copy(valueAt(index), valueLength(index));
    }

    /** Bytes from the page's start to the end of its last key or value. */
    long usedBytes() {
        if (count == 0) return HEADER_BYTES;
        int last = count - 1;
        long end = leaf ? valueAt(last) + valueLength(last) : keyAt(last) + keyLength(last);
        return end - base;
    }

    /** Index of the key, or {@code -(insertion point) - 1}. */
    int search(MemorySegment key, long keyAt, int keyLength) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long element = element(middle) + (leaf ? 4 : 0);
            long place = memory.get(U64, element); // pos and key length are adjacent
            long at = element(middle) + (place & 0xffffffffL);
            int order = compare(memory, at, inside(middle, at, (int) (place >>> 32)), key, keyAt, keyLength);
            if (order < 0) {
                low = middle + 1;
            } else if (order > 0) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -low - 1;
    }

    /** The branch element to follow for a key: the last one whose key is not greater, or else the first. */
    int childFor(MemorySegment key, long keyAt, int keyLength) {
        int found = search(key, keyAt, keyLength);
        return found >= 0 ? found : Math.max(-found - 2, 0);
    }

    /** Compares by unsigned bytes, with a prefix sorting first. */
    static int compare(MemorySegment a, long aAt, int aLength, MemorySegment b, long bAt, int bLength) {
        int common = Math.min(aLength, bLength);
        int index = 0;
        for (; index + Long.BYTES <= common; index += Long.BYTES) {
            long x = a.get(ORDERED_BYTES, aAt + index);
            long y = b.get(ORDERED_BYTES, bAt + index);
            if (x != y) return Long.compareUnsigned(x, y);
        }
        for (; index < common; index++) {
            int order = (a.get(ValueLayout.JAVA_BYTE, aAt + index) & 0xff)
                    - (b.get(ValueLayout.JAVA_BYTE, bAt + index) & 0xff);
            if (order != 0) return order;
        }
        return Integer.compare(aLength, bLength);
    }

    private long element(int index) {
        return base + HEADER_BYTES + (long) index * ELEMENT_BYTES;
    }

    private Bytes copy(long at, int length) {
        byte[] copy = new byte[length];
        MemorySegment.copy(memory, ValueLayout.JAVA_BYTE, at, copy, 0, length);
        return Bytes.of(copy);
    }
}
