package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A committed state of the file, pinned by reference counting: its pages are not reused while any reference is held.
 * There is one instance per commit. {@link BoltFile#snapshot()} returns it with one reference, which must be released
 * with {@link #close()}. Thread-safe.
 */
public final class BoltSnapshot implements AutoCloseable {

    private final BoltFile file;
    private final Pages pages;
    private final Meta meta;
    /** The reference count, including the file's own reference while this is the newest state. Once 0, it stays 0. */
    private final AtomicInteger holders = new AtomicInteger(1);

    /** Made by the first copy. Two threads may each make one. */
    private volatile @Nullable CheckedCopy copy;

    BoltSnapshot(BoltFile file, Pages pages, Meta meta) {
        this.file = file;
        this.pages = pages;
        this.meta = meta;
    }

    /** The transaction that produced this state. */
    public long txid() {
        return meta.txid();
    }

    /**
     * Acquires another reference.
     *
     * @return false if the last reference was already released; retry with the newest snapshot
     */
    public boolean acquire() {
        int now = holders.get();
        while (now > 0) {
            int seen = holders.compareAndExchange(now, now + 1);
            if (seen == now) return true;
            now = seen;
        }
        return false;
    }

    /** Releases one reference. */
    @Override
    public void close() {
        int left = holders.decrementAndGet();
        Check.that(left >= 0, "snapshot released more often than acquired");
        if (left == 0) file.snapshotEnded();
    }

    /** Names of all buckets, in order. */
    public List<Bytes> bucketNames() {
        List<Bytes> names = new ArrayList<>();
        BoltCursor cursor = root().cursor();
        for (boolean more = cursor.first(); more; more = cursor.next()) {
            if (cursor.isBucket()) names.add(cursor.key());
        }
        return names;
    }

    /**
     * The named bucket, or null if absent. Each call does a search; the result may be kept while the snapshot is
     * pinned.
     */
    public @Nullable BoltBucket bucket(Bytes name) {
        file.checkUsable();
        BoltCursor cursor = root().cursor();
        if (!cursor.seek(name) || !cursor.isBucket() || !cursor.key().equals(name)) return null;
        return cursor.bucket();
    }

    /** The length of the image produced by {@link #copyTo}: all pages ever allocated. */
    public long lengthBytes() {
        return meta.hwm() * meta.pageSize();
    }

    /**
     * Copies part of a standalone database image that holds exactly this state. Both meta pages describe this state,
     * the second with the previous transaction ID (as in bbolt's {@code Tx.WriteTo}). The other pages are copied
     * verbatim.
     *
     * @param offset the offset in the image
     * @param target filled until it is full or the image ends
     * @throws BoltException if a page in use is damaged, and any byte of it would be copied
     */
    public void copyTo(long offset, ByteBuffer target) {
        file.checkUsable();
        long metaBytes = 2L * meta.pageSize();
        long at = offset;
        if (at < metaBytes && target.hasRemaining()) {
            ByteBuffer metas = ByteBuffer.allocate((int) metaBytes);
            meta.encode(metas, 0, 0);
            meta.withTxid(meta.txid() - 1).encode(metas, meta.pageSize(), 1);
            int piece = (int) Math.min(metaBytes - at, target.remaining());
            target.put(metas.array(), (int) at, piece);
            at += piece;
        }
        long piece = Math.min(lengthBytes() - at, target.remaining());
        if (piece <= 0) return;
        CheckedCopy checked = copy;
        if (checked == null) checked = new CheckedCopy(this);
        copy = checked;
        checked.copy(at, target.slice(target.position(), (int) piece));
        target.position(target.position() + (int) piece);
    }

    /** The root bucket, which contains the other buckets. */
    BoltBucket root() {
        return new BoltBucket(pages, meta.hwm(), meta.root(), null);
    }

    Meta meta() {
        return meta;
    }

    Pages pages() {
        return pages;
    }

    /** Whether any references remain, not counting the file's own reference to its newest snapshot. */
    boolean pinned(boolean newest) {
        return holders.get() > (newest ? 1 : 0);
    }
}
