package io.binnacle.mvcc;

import io.binnacle.base.Histogram;
import java.util.concurrent.atomic.LongAdder;

/**
 * Store metrics since process start, kept across database replacements. Thread-safe. Histograms are in milliseconds;
 * other values are bytes or counts.
 */
public final class StoreCounts {

    private final LongAdder ranges = new LongAdder();
    private final LongAdder puts = new LongAdder();
    private final LongAdder putBytes = new LongAdder();
    private final LongAdder deletes = new LongAdder();
    private final LongAdder txns = new LongAdder();

    /** How long compaction slices blocked the apply thread. */
    public final Histogram indexPauses = Histogram.doubling(0.5, 14);

    /** How long batches of revisions took to scan. */
    public final Histogram batchPauses = Histogram.doubling(1, 13);

    /** How long compactions took, pauses included. */
    public final Histogram compactions = Histogram.doubling(100, 14);

    private final LongAdder compactedRevisions = new LongAdder();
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

    /** Ranges read, including those read by comparisons. */
    public long ranges() {
        return ranges.sum();
    }

    /** Keys set. */
    public long puts() {
        return puts.sum();
    }

    /** Bytes of keys and values set. */
    public long putBytes() {
        return putBytes.sum();
    }

    /** The number of delete operations, not of keys deleted. */
    public long deletes() {
        return deletes.sum();
    }

    /** Transactions of more than one operation. */
    public long txns() {
        return txns.sum();
    }

    /** Revisions deleted. */
    public long compactedRevisions() {
        return compactedRevisions.sum();
    }

    /** When the last compaction finished, in seconds since the epoch; 0 if none has yet. */
    public long compactedSeconds() {
        return compactedSeconds;
    }
}
