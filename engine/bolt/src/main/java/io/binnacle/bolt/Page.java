package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory view of a branch or leaf page, or of the leaf inside an inline bucket's value. Valid while the snapshot
 * it was read from is pinned. Whoever keeps it for long calls {@link #recheck} before each use.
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

    /** Reads eight key bytes as a number with the same sort order. */
    private static final VarHandle ORDERED_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Little-endian, and read only by index. */
    final ByteBuffer memory;

    final int base;
    /** 0 for an inline page. */
    final long id;

    final boolean leaf;
    final int count;
    /** The number of pages it spans, at least 1. */
    final int span;
    /** Whether the page is known to hold no nested buckets. For use by the caller that loaded it. */
    boolean plain;

    /** Decided once, so that a held page cannot lose its checksum together with its header. */
    private final boolean summed;

    /** Null if the memory is a copy, which cannot change. */
    private @Nullable Pages mapping;
    /** The mapping's period in which the page was last checked. A lost update only costs another check. */
    private int period;

    Page(ByteBuffer memory, int base, long id, boolean leaf, int count, int span) {
        this.memory = memory;
        this.base = base;
        this.id = id;
        this.leaf = leaf;
        this.count = count;
        this.span = span;
        this.summed = id != 0 && Checksum.isIn(memory, leaf);
    }

    /** Reads and validates the inline leaf in the bucket value at {@code valueAt}. */
    static Page inline(ByteBuffer memory, int valueAt, int valueLength, long holder) {
        int base = valueAt + BUCKET_HEADER_BYTES;
        int length = valueLength - BUCKET_HEADER_BYTES;
        if (length < HEADER_BYTES) throw BoltException.corrupt(holder, "inline bucket of " + valueLength + " bytes");
        int flags = memory.getShort(base + 8) & 0xffff;
        if (flags != LEAF) {
            throw BoltException.corrupt(
                    holder, "inline bucket has unexpected type/flags: " + Integer.toHexString(flags));
        }
        Page page = new Page(memory, base, 0, true, memory.getShort(base + 10) & 0xffff, 1);
        new PageCheck().check(page, length, holder, Long.MAX_VALUE);
        return page;
    }

    /** Notes that the page is mapped, and was found sound in this period. */
    void checked(Pages mapping, int period) {
        this.mapping = mapping;
        this.period = period;
    }

    /** Whether it is as good as a new load, and can be taken to be in memory. */
    boolean isFresh() {
        return mapping == null || mapping.isRecent(id);
    }

    /** Checks a mapped page again if it may have been read from the disk since. */
    void recheck() {
        if (mapping != null) mapping.recheck(this, period);
    }

    /** An inline page has none, since that of the leaf around it covers it. */
    boolean hasChecksum() {
        return summed;
    }

    /** Throws if the page has a checksum that does not match. */
    void checkSum() {
        if (!hasChecksum()) return;
        int gapAt = HEADER_BYTES + count * ELEMENT_BYTES;
        if (gapAt + Checksum.GAP_BYTES > memory.capacity()
                || !Checksum.matches(memory, gapAt, Math.max(usedBytes(), gapAt + Checksum.GAP_BYTES))) {
            throw BoltException.mismatch(this);
        }
    }

    int flags(int index) {
        return memory.getInt(element(index));
    }

    boolean isBucket(int index) {
        return (flags(index) & BUCKET_ELEMENT) != 0;
    }

    int keyAt(int index) {
        int element = element(index);
        long at = element + Integer.toUnsignedLong(memory.getInt(leaf ? element + 4 : element));
        inside(index, at, 0);
        return (int) at;
    }

    int keyLength(int index) {
        return inside(index, keyAt(index), memory.getInt(leaf ? element(index) + 8 : element(index) + 4));
    }

    int valueAt(int index) {
        return keyAt(index) + keyLength(index);
    }

    int valueLength(int index) {
        return inside(index, valueAt(index), memory.getInt(element(index) + 12));
    }

    /** Returns the length if that range lies in the page. A validated page can be evicted and come back damaged. */
    private int inside(int index, long at, int length) {
        if (at + Integer.toUnsignedLong(length) > memory.capacity()) {
            throw BoltException.corrupt(id, "element " + index + " lies outside");
        }
        return length;
    }

    long child(int index) {
        return memory.getLong(element(index) + 8);
    }

    Bytes key(int index) {
        return copy(keyAt(index), keyLength(index));
    }

    Bytes value(int index) {
        return copy(valueAt(index), valueLength(index));
    }

    /** Bytes from the page's start to the end of its last key or value. */
    int usedBytes() {
        if (count == 0) return HEADER_BYTES;
        int last = count - 1;
        int end = leaf ? valueAt(last) + valueLength(last) : keyAt(last) + keyLength(last);
        return end - base;
    }

    /** Index of the key, or {@code -(insertion point) - 1}. */
    int search(Bytes key) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compareKey(middle, key);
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

    /** Whether the key lies between the page's first and last keys, or is one of them. */
    boolean surrounds(Bytes key) {
        return count > 0 && compareKey(count - 1, key) >= 0 && compareKey(0, key) <= 0;
    }

    /** Negative if the element's key is the smaller one. */
    int compareKey(int index, Bytes key) {
        long place = memory.getLong(element(index) + (leaf ? 4 : 0)); // pos and key length are adjacent
        long at = element(index) + (place & 0xffffffffL);
        return compare((int) at, inside(index, at, (int) (place >>> 32)), key);
    }

    /** The branch element to follow for a key: the last one whose key is not greater, or else the first. */
    int childFor(Bytes key) {
        int found = search(key);
        return found >= 0 ? found : Math.max(-found - 2, 0);
    }

    /** Compares {@code length} bytes at {@code at} with a key, by unsigned bytes and with a prefix sorting first. */
    int compare(int at, int length, Bytes key) {
        byte[] other = key.array();
        int otherAt = key.offset();
        int common = Math.min(length, key.length());
        int index = 0;
        for (; index + Long.BYTES <= common; index += Long.BYTES) {
            long x = Long.reverseBytes(memory.getLong(at + index));
            long y = (long) ORDERED_BYTES.get(other, otherAt + index);
            if (x != y) return Long.compareUnsigned(x, y);
        }
        for (; index < common; index++) {
            int order = (memory.get(at + index) & 0xff) - (other[otherAt + index] & 0xff);
            if (order != 0) return order;
        }
        return Integer.compare(length, key.length());
    }

    private int element(int index) {
        return base + HEADER_BYTES + index * ELEMENT_BYTES;
    }

    Bytes copy(int at, int length) {
        byte[] copy = new byte[length];
        memory.get(at, copy);
        return Bytes.of(copy);
    }
}
