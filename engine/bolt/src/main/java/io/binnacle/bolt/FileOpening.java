package io.binnacle.bolt;

import static io.binnacle.bolt.BoltException.Kind.INVALID_DATABASE;
import static io.binnacle.bolt.BoltException.Kind.TRUNCATED;

import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;

/** Finds a file's page size and newest valid meta page, or initializes an empty file. */
final class FileOpening {

    private static final int PAGE_SIZE_MIN = 1024;
    private static final int PAGE_SIZE_SHIFTS = 15;

    /** The state to resume from, and the file's length. */
    record Found(Meta newest, long fileBytes) {}

    private final DiskFile file;
    private final BoltOptions options;

    FileOpening(DiskFile file, BoltOptions options) {
        this.file = file;
        this.options = options;
    }

    /**
     * Reads both meta pages. As in bbolt, a single invalid meta page is silently ignored.
     *
     * @throws BoltException if both are invalid (reporting the first one's error), or the file is shorter than its meta
     *     page says
     */
    Found find() throws IOException {
        if (file.size() == 0 && !options.readOnly()) create();
        long fileBytes = file.size();
        int pageSize = pageSize(fileBytes);
        ByteBuffer first = metaAt(file, 0);
        ByteBuffer second = metaAt(file, pageSize);
        BoltException.Kind firstFlaw = Meta.flaw(first);
        boolean secondSound = Meta.flaw(second) == null;
        if (firstFlaw != null && !secondSound) throw BoltException.of(firstFlaw);
        Meta newest;
        if (firstFlaw == null && secondSound) {
            Meta zero = Meta.decode(first);
            Meta one = Meta.decode(second);
            newest = zero.txid() > one.txid() ? zero : one;
        } else {
            newest = Meta.decode(secondSound ? second : first);
        }
        if (newest.hwm() < 3 || newest.hwm() > Integer.MAX_VALUE) {
            throw BoltException.corrupt(newest.txid() & 1, "counts " + newest.hwm() + " pages");
        }
        if (newest.hwm() * pageSize > fileBytes) {
            throw new BoltException(
                    TRUNCATED,
                    "file ends at " + fileBytes + ", but its meta page declares " + newest.hwm() + " pages of "
                            + pageSize + " bytes",
                    null);
        }
        return new Found(newest, fileBytes);
    }

    /** Rewrites a meta page unchanged. */
    static void writeAgain(DiskFile file, Meta meta) throws IOException {
        for (long at = 0; at <= meta.pageSize(); at += meta.pageSize()) { // in a copied file it may be in either page
            ByteBuffer page = metaAt(file, at);
            if (Meta.flaw(page) == null && Meta.decode(page).txid() == meta.txid()) file.write(at, page);
        }
    }

    /** High-water mark of the meta page that does not hold {@code newest}, 0 if that page is bad. */
    static long otherMetaEnd(DiskFile file, Meta newest) throws IOException {
        ByteBuffer other = metaAt(file, (newest.txid() + 1 & 1) * newest.pageSize());
        return Meta.flaw(other) == null ? Meta.decode(other).hwm() : 0;
    }

    /** All pages from 2 onward that the walk did not reach, excluding the persisted freelist's own pages. */
    static BitSet unreached(BitSet reached, Meta meta, Pages pages) {
        BitSet free = (BitSet) reached.clone();
        free.flip(2, (int) meta.hwm());
        if (meta.freelist() != Meta.NO_FREELIST) {
            int list = (int) meta.freelist();
            int end = list + FreelistPage.spanOf(pages, meta.freelist(), meta.hwm());
            if (free.nextClearBit(list) < end) throw BoltException.corrupt(list, "freelist overlaps a page in use");
            free.clear(list, end);
        }
        return free;
    }

    private void create() throws IOException {
        int pageSize = options.pageSize();
        ByteBuffer all = ByteBuffer.allocate(4 * pageSize).order(ByteOrder.LITTLE_ENDIAN);
        Meta meta = new Meta(pageSize, 3, 0, 2, 4, 0);
        meta.encode(all, 0, 0);
        meta.withTxid(1).encode(all, pageSize, 1);
        all.putLong(2 * pageSize, 2).putShort(2 * pageSize + 8, (short) Page.FREELIST);
        all.putLong(3 * pageSize, 3).putShort(3 * pageSize + 8, (short) Page.LEAF);
        for (int id = 2; id < 4; id++) {
            Checksum.append(all.slice(id * pageSize, pageSize).order(ByteOrder.LITTLE_ENDIAN), Page.HEADER_BYTES);
        }
        file.write(0, all);
        if (!options.noSync()) file.datasync();
    }

    private int pageSize(long fileBytes) throws IOException {
        ByteBuffer first = metaAt(file, 0);
        int size = Meta.flaw(first) == null ? Meta.decode(first).pageSize() : 0;
        for (int shift = 0; size == 0 && shift < PAGE_SIZE_SHIFTS; shift++) {
            long at = (long) PAGE_SIZE_MIN << shift;
            if (at > fileBytes - PAGE_SIZE_MIN) break;
            ByteBuffer page = metaAt(file, at);
            if (Meta.flaw(page) == null) size = Meta.decode(page).pageSize();
        }
        if (size == 0) return options.pageSize();
        if (size < 512 || Integer.bitCount(size) != 1) throw BoltException.of(INVALID_DATABASE);
        return size;
    }

    private static ByteBuffer metaAt(DiskFile file, long offset) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(Meta.BYTES);
        file.read(offset, page);
        return page.flip();
    }
}
