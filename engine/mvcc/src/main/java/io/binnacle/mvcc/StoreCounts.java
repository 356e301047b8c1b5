package io.binnacle.mvcc;

import io.binnacle.base.Histogram;
import java.util.concurrent.atomic.LongAdder;

/**
 * Store metrics since process start, kept across database replacements. Thread-safe. Histograms are in milliseconds;
 * other values are bytes or counts.
 */
public final class StoreCounts {

    /** Ranges read, including those read by comparisons. */
    public final LongAdder ranges = new LongAdder();
    /** Keys set. */
    public final LongAdder puts = new LongAdder();
    /** Bytes of keys and values set. */
    public final LongAdder putBytes = new LongAdder();
    /** The number of delete operations, not of keys deleted. */
    public final LongAdder deletes = new LongAdder();
    /** Transactions of more than one operation. */
    public final LongAdder txns = new LongAdder();

    /** How long compaction slices blocked the apply thread. */
    public final Histogram indexPauses = Histogram.doubling(0.5, 14);

    /** How long batches of revisions took to scan. */
    public final Histogram batchPauses = Histogram.doubling(1, 13);

    /** How long compactions took, pauses included. */
    public final Histogram compactions = Histogram.doubling(100, 14);

    /** Revisions deleted. */
    public final LongAdder compactedRevisions = new LongAdder();

    private volatile long compactedSeconds;

    /** Records the operation counts of a finished transaction, belonging to either an entry or a reader. */
    public void ended(int rangesAsked, int putsDone, long bytesPut, int deletesAsked) {
        if (rangesAsked > 0) ranges.add(rangesAsked);
        if (putsDone > 0) {
            puts.add(putsDone);
            putBytes.add(bytesPut);
        }
        if (deletesAsked > 0) deletes.add(deletesAsked);
        if (rangesAsked + putsDone + deletesAsked > 1) txns.increment();
    }

    /** Records how long a compaction slice blocked the apply thread. */
    public void paused(long nanos) {
        indexPauses.observe(nanos / 1e6);
    }

    void scanned(long nanos, int revisions) {
        batchPauses.observe(nanos / 1e6);
        compactedRevisions.add(revisions);
    }

    void compacted(long nanos, long wallSeconds) {
        compactions.observe(nanos / 1e6);
        compactedSeconds = wallSeconds;
    }

    /** When the last compaction finished, in seconds since the epoch; 0 if none has yet. */
    public long compactedSeconds() {
        return compactedSeconds;
    }
}
