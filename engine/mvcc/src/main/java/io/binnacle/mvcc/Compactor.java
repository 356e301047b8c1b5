package io.binnacle.mvcc;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans the records up to a compact revision in batches, pausing in between, to find those that are no longer readable:
 * all but each key's newest record, and that one too if it is a tombstone below the revision. Each batch uses the
 * latest view, since the records a compaction keeps are the same in all later views.
 */
final class Compactor implements Agent {

    private final CompactionWork work;
    private final Clock clock;
    private final Waker applyWaker;
    private final KeyRevision cell = new KeyRevision();
    private @Nullable CompactionJob job;
    private Bytes from = KvHash.BEGIN;
    private KvHash hash = new KvHash(-1, -1, true);
    private long pausedUntilNanos;
    private long beganNanos;

    /** {@code applyWaker} wakes the apply thread to process each batch. */
    Compactor(CompactionWork work, Clock clock, Waker applyWaker) {
        this.work = work;
        this.clock = clock;
        this.applyWaker = applyWaker;
        this.pausedUntilNanos = clock.nanoTime();
    }

    @Override
    public String name() {
        return "compactor";
    }

    @Override
    public long nextDeadlineNanos() {
        return work.toScan() == null ? Long.MAX_VALUE : pausedUntilNanos;
    }

    @Override
    public int doWork() {
        CompactionJob next = work.toScan();
        if (next == null) return 0;
        long now = clock.nanoTime();
        if (now - pausedUntilNanos < 0) return 0;
        pausedUntilNanos = now + work.config().compactionPauseNanos();
        MvccView view = work.newest();
        if (view == null || view.compactRevision() < next.revision() || !view.acquire()) return 0; // not yet published
        try {
            if (next != job) begin(next, now);
            return scan(view, next, now);
        } finally {
            view.release();
        }
    }

    private void begin(CompactionJob next, long now) {
        job = next;
        beganNanos = now;
        from = KvHash.BEGIN;
        hash = new KvHash(next.previousRevision(), next.revision(), true);
    }

    private int scan(MvccView view, CompactionJob next, long nanos) {
        List<Bytes> dead = new ArrayList<>();
        int batch = work.config().compactionBatchRevisions();
        int[] seen = new int[1];
        view.backend().scan(Bucket.KEY, from, KvHash.end(next.revision()), (key, record) -> {
            if (seen[0] == batch) {
                from = key;
                seen[0]++;
                return false;
            }
            seen[0]++;
            hash.add(view.index(), key, record);
            if (!KvHash.survives(view.index(), next.revision(), key, record, true, cell)) dead.add(key);
            return true;
        });
        boolean last = seen[0] <= batch;
        StoreCounts counts = work.config().counts();
        long done = clock.nanoTime();
        counts.scanned(done - nanos, dead.size());
        if (last) counts.compacted(done - beganNanos, clock.wallMillis() / 1000);
        work.hand(new CompactionWork.Found(
                next, dead, last, hash.value(), last && hash.isAsBefore(view.index()), done - beganNanos));
        applyWaker.wake();
        if (last) job = null;
        return seen[0];
    }
}
