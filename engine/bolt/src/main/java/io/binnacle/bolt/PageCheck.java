package io.binnacle.bolt;

import java.nio.ByteOrder;

/**
 * Validates a page's element table, so that other code can trust its offsets. Not thread-safe.
 *
 * <p>Works on a copy of the page in a long array. Opening a database checks every page before the JIT has compiled
 * much, and at that stage reading an array is many times faster than reading a buffer.
 */
final class PageCheck {

    private static final long LOW = 0xffff_ffffL;

    private long[] words = new long[0];
    private long copiedBytes;

    /**
     * Checks that every element lies inside the page, keys are strictly ascending and adjoin, and child IDs are in
     * range.
     *
     * @param length the page's size in bytes, including overflow pages
     * @param name the page ID to report in errors
     * @param hwm the exclusive upper bound on page IDs
     * @return whether any element is a bucket
     */
    boolean check(Page page, long length, long name, long hwm) {
        long table = Page.HEADER_BYTES + (long) page.count * Page.ELEMENT_BYTES;
        if (table > length) throw BoltException.corrupt(name, page.count + " elements do not fit");
        if (!page.leaf && page.count == 0) throw BoltException.corrupt(name, "branch without elements");
        copy(page, Math.max(table, length / page.span)); // overflow pages usually hold a single value
        long lastKeyAt = 0;
        long lastKeyLength = 0;
        long lastEnd = 0;
        boolean buckets = false;
        for (int index = 0; index < page.count; index++) {
            long first = words[2 * index + 2];
            long second = words[2 * index + 3];
            long keyAt =
                    Page.HEADER_BYTES + (long) index * Page.ELEMENT_BYTES + (page.leaf ? first >>> 32 : first & LOW);
            long keyLength = page.leaf ? second & LOW : first >>> 32;
            long valueLength = page.leaf ? second >>> 32 : 0;
            if (keyAt < table || keyAt + keyLength + valueLength > length) {
                throw BoltException.corrupt(name, "element " + index + " lies outside the page");
            }
            if (!page.leaf && (second < 2 || second >= hwm)) {
                throw BoltException.corrupt(
                        name, "element " + index + " points to page " + Long.toUnsignedString(second));
            }
            boolean bucket = page.leaf && (first & Page.BUCKET_ELEMENT) != 0;
            buckets |= bucket;
            if (bucket && valueLength < Page.BUCKET_HEADER_BYTES) {
                throw BoltException.corrupt(name, "element " + index + " is a bucket of " + valueLength + " bytes");
            }
            if (index > 0 && compare(page, lastKeyAt, (int) lastKeyLength, keyAt, (int) keyLength) >= 0) {
                throw BoltException.corrupt(name, "keys " + (index - 1) + " and " + index + " are out of order");
            }
            // This also finds a first offset that damage has moved into the gap, as if the page had no checksum.
            if (index > 0 && keyAt != lastEnd) {
                throw BoltException.corrupt(name, "element " + index + " does not follow the one before it");
            }
            lastEnd = keyAt + keyLength + valueLength;
            lastKeyAt = keyAt;
            lastKeyLength = keyLength;
        }
        return buckets;
    }

    private void copy(Page page, long bytes) {
        int count = Math.toIntExact(bytes >>> 3);
        // one spare word, since reading the last key may touch it
        if (words.length <= count) words = new long[count + 1];
        page.memory
                .slice(page.base, count * Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .get(words, 0, count);
        copiedBytes = (long) count << 3;
    }

    private int compare(Page page, long aAt, int aLength, long bAt, int bLength) {
        if (Math.max(aAt + aLength, bAt + bLength) > copiedBytes) {
            return page.compare(page.base + (int) aAt, aLength, page.copy(page.base + (int) bAt, bLength));
        }
        int common = Math.min(aLength, bLength);
        for (int done = 0; done < common; done += Long.BYTES) {
            int beyond = Math.max(0, Long.BYTES - (common - done)) * Byte.SIZE;
            long a = ordered((int) aAt + done) >>> beyond;
            long b = ordered((int) bAt + done) >>> beyond;
            if (a != b) return Long.compareUnsigned(a, b);
        }
        return Integer.compare(aLength, bLength);
    }

    /** Reads eight bytes as a number with the same sort order. */
    private long ordered(int at) {
        int word = at >>> 3;
        int bits = (at & 7) * Byte.SIZE;
        long bytes = words[word] >>> bits;
        if (bits != 0) bytes |= words[word + 1] << -bits;
        return Long.reverseBytes(bytes);
    }
}
