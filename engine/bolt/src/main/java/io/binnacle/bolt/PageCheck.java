package io.binnacle.bolt;

import java.lang.foreign.MemorySegment;

/**
 * Checks what a page says of its elements, so that everything else may trust the offsets. For one thread at a time.
 *
 * <p>Works on a copy of the page in plain words: who opens a database checks every page of it, in a process so young
 * that little is compiled yet, and there an array is read many times faster than a memory segment.
 */
final class PageCheck {

    private static final long LOW = 0xffff_ffffL;

    private long[] words = new long[0];
    private long copiedBytes;

    /**
     * Checks that every element lies inside the page, keys ascend strictly and children are possible ids.
     *
     * @param length bytes of the page with those it overflows to
     * @param name the page to name in an error
     * @param hwm ids from here on do not exist
     * @return whether an element is a bucket
     */
    boolean check(Page page, long length, long name, long hwm) {
        long table = Page.HEADER_BYTES + (long) page.count * Page.ELEMENT_BYTES;
        if (table > length) throw BoltException.corrupt(name, page.count + " elements do not fit");
        if (!page.leaf && page.count == 0) throw BoltException.corrupt(name, "branch without elements");
        copy(page, Math.max(table, length / page.span)); // what it overflows to is mostly one value
        long lastKeyAt = 0;
        long lastKeyLength = 0;
        boolean buckets = false;
        for (int index = 0; index < page.count; index++) {
            long first = words[2 * index + 2];
            long second = words[2 * index + 3];
            long keyAt =
                    Page.HEADER_BYTES + (long) index * Page.ELEMENT_BYTES + (page.leaf ? first >>> 32 : first & LOW);
            long keyLength = page.leaf ? second & LOW : first >>> 32;
            long valueLength = page.leaf ? second >>> 32 : 0;
            if (keyAt < table || keyAt + keyLength + valueLength > length) {
                throw BoltException.corrupt(name, "element " + index + " lies outside");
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
            lastKeyAt = keyAt;
            lastKeyLength = keyLength;
        }
        return buckets;
    }

    private void copy(Page page, long bytes) {
        int count = Math.toIntExact(bytes >>> 3);
        if (words.length <= count) words = new long[count + 1]; // one more, which the last key's bytes may be read with
        MemorySegment.copy(page.memory, Page.U64, page.base, words, 0, count);
        copiedBytes = (long) count << 3;
    }

    private int compare(Page page, long aAt, int aLength, long bAt, int bLength) {
        if (Math.max(aAt + aLength, bAt + bLength) > copiedBytes) {
            return Page.compare(page.memory, page.base + aAt, aLength, page.memory, page.base + bAt, bLength);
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

    /** Eight bytes as one number that orders as they do. */
    private long ordered(int at) {
        int word = at >>> 3;
        int bits = (at & 7) * Byte.SIZE;
        long bytes = words[word] >>> bits;
        if (bits != 0) bytes |= words[word + 1] << -bits;
        return Long.reverseBytes(bytes);
    }
}
