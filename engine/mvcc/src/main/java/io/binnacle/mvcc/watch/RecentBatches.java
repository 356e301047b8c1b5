package io.binnacle.mvcc.watch;

import io.binnacle.base.Check;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A shard's most recent batches, one per revision with no gaps, limited by count and size. Confined to the shard's
 * loop.
 */
final class RecentBatches {

    private final @Nullable RecentBatch[] ring;
    private final long bytesMax;
    private long oldest;
    private int count;
    private long bytes;

    RecentBatches(int batchesMax, long bytesMax) {
        this.ring = new RecentBatch[batchesMax];
        this.bytesMax = bytesMax;
    }

    /** Adds the batch of the next revision. */
    void add(RecentBatch batch) {
        if (count == 0) oldest = batch.revision;
        Check.that(batch.revision == oldest + count, "gap in the recent batches");
        if (count == ring.length) dropOldest();
        ring[place(batch.revision)] = batch;
        count++;
        bytes += batch.bytes();
        trim();
    }

    /** Accounts for a batch's growth since it was added, caused by reading previous pairs. */
    void grew(RecentBatch batch, long by) {
        if (by == 0 || !has(batch.revision)) return;
        bytes += by;
        trim();
    }

    private void trim() {
        while (bytes > bytesMax && count > 0) dropOldest();
    }

    private void dropOldest() {
        bytes -= get(oldest).bytes();
        ring[place(oldest++)] = null;
        count--;
    }

    private int place(long revision) {
        return (int) (revision % ring.length);
    }

    /** Whether this revision and all newer ones are cached. */
    boolean has(long revision) {
        return count > 0 && revision >= oldest && revision < oldest + count;
    }

    /** The batch for a revision, which must be cached. */
    RecentBatch get(long revision) {
        return Check.present(ring[place(revision)]);
    }

    void clear() {
        Arrays.fill(ring, null);
        count = 0;
        bytes = 0;
    }
}
