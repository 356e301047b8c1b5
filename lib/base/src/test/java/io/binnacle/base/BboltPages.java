package io.binnacle.base;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Turns the pages of our database into those that bbolt would have written. See docs/formats/database.md. */
public final class BboltPages {
    private static final int GAP_BYTES = 7;
    /** The size of a page's header, and of an element. */
    private static final int ROW_BYTES = 16;

    private final ByteBuffer ours;
    private final ByteBuffer theirs;
    private final int pageSize;

    private BboltPages(byte[] ours, byte[] theirs) {
        this.ours = ByteBuffer.wrap(ours).order(ByteOrder.LITTLE_ENDIAN);
        this.theirs = ByteBuffer.wrap(theirs).order(ByteOrder.LITTLE_ENDIAN);
        this.pageSize = this.ours.getInt(24);
    }

    /** A copy of the file in which no page in use has a checksum. */
    public static byte[] of(byte[] file) {
        return over(file, file);
    }

    /** The same, but the free pages are those of an earlier result. */
    public static byte[] over(byte[] earlier, byte[] file) {
        byte[] result = Arrays.copyOf(earlier, file.length);
        new BboltPages(file, result).copyAll();
        return result;
    }

    private void copyAll() {
        theirs.put(0, ours, 0, 2 * pageSize);
        int meta = ours.getLong(64) > ours.getLong(pageSize + 64) ? 0 : pageSize;
        copyTree(ours.getLong(meta + 32));
        long freelist = ours.getLong(meta + 48);
        if (freelist > 0) copyWithoutGap(freelist, Long.BYTES);
    }

    private void copyTree(long id) {
        int page = (int) id * pageSize;
        boolean leaf = ours.getShort(page + 8) == 2;
        int gap = copyWithoutGap(id, ROW_BYTES);
        for (int element = page + ROW_BYTES; element < gap; element += ROW_BYTES) {
            int posAt = element + (leaf ? Integer.BYTES : 0);
            theirs.putInt(posAt, ours.getInt(posAt) - GAP_BYTES);
            if (!leaf) {
                copyTree(ours.getLong(element + 8));
            } else if (ours.getInt(element) != 0) {
                long root = ours.getLong(element + ours.getInt(posAt) + ours.getInt(element + 8));
                if (root != 0) copyTree(root);
            }
        }
    }

    /** Returns where the gap was. */
    private int copyWithoutGap(long id, int elementBytes) {
        int page = (int) id * pageSize;
        int end = page + (1 + ours.getInt(page + 12)) * pageSize;
        int gap = page + ROW_BYTES + Short.toUnsignedInt(ours.getShort(page + 10)) * elementBytes;
        theirs.put(page, ours, page, gap - page);
        theirs.put(gap, ours, gap + GAP_BYTES, end - gap - GAP_BYTES);
        theirs.put(end - GAP_BYTES, new byte[GAP_BYTES]);
        return gap;
    }
}
