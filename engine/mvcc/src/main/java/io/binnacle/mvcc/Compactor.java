package io.binnacle.mvcc;

import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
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
 *
 * <p>A job that takes a hash reads every record. Any other reads only where the index has records that go.
 */
final class Compactor implements Agent {

    private final CompactionWork work;
    private final Clock clock;
    private final Waker applyWaker;
    private final KeyRevision cell = new KeyRevision();
    private @Nullable CompactionJob job;
    private Bytes from = KvHash.BEGIN;
    private KvHash hash = new KvHash(-1, -1, true);

    /** Null for a job that takes a hash. */
    private @Nullable DeadRevisions spans;

    private long seenRevision;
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
        if (view == null || view.compactRevision() < next.revision()) return 0; // not yet published
        if (next != job) begin(view, next, now);
        if (!view.acquire()) return 0;
        try {
            return scan(view, next, now);
        } finally {
            view.release();
        }
    }

    private void begin(MvccView view, CompactionJob next, long now) {
        job = next;
        beganNanos = now;
        from = KvHash.BEGIN;
        hash = new KvHash(next.previousRevision(), next.revision(), true);
        spans = next.hashed() ? null : new DeadRevisions(view.index(), next.revision());
    }

    private int scan(MvccView view, CompactionJob next, long nanos) {
        Batch batch = new Batch(view, next.revision());
        Bytes end = KvHash.end(next.revision());
        while (from.compareTo(end) < 0 && !batch.isFull()) {
            batch.start = from;
            from = end; // unless the batch stops before
            view.backend().scan(Bucket.KEY, batch.start, end, batch);
        }
        boolean last = from.compareTo(end) >= 0;
        next.reached(RevisionKey.main(from) - 1);
        StoreCounts counts = work.config().counts();
        long done = clock.nanoTime();
        counts.scanned(done - nanos, batch.dead.size());
        if (last) counts.compacted(done - beganNanos, clock.wallMillis() / 1000);
        // While clients write, requests that need the disk get at least half of its time.
        if (view.backend().isCold() && view.revision() != seenRevision) pausedUntilNanos += 2 * (done - nanos);
        seenRevision = view.revision();
        int value = next.hashed() ? hash.value() : 0;
        work.hand(new CompactionWork.Found(
                next, batch.dead, last, value, last && hash.isAsBefore(view.index()), done - beganNanos));
        applyWaker.wake();
        if (last) {
            job = null;
            spans = null;
        }
        return batch.records;
    }

    /** Collects dead records. If it stops a scan, it sets {@link #from} to where the next one begins. */
    private final class Batch implements BackendView.ScanVisitor {
        private final List<Bytes> dead = new ArrayList<>();
        private final MvccView view;
        private final long revision;
        private Bytes start = KvHash.BEGIN;
        private int records;
        private long bytes;

        Batch(MvccView view, long revision) {
            this.view = view;
            this.revision = revision;
        }

        /** Large values end a batch early. */
        boolean isFull() {
            return records == work.config().compactionBatchRevisions()
                    || bytes >= 2 * view.limits().turnBytes();
        }

        @Override
        public boolean accept(Bytes key, Bytes record) {
            if (isFull()) {
                from = key;
                return false;
            }
            records++;
            bytes += record.length();
            if (spans == null) {
                hash.add(view.index(), key, record);
            } else if (spans.isFar(RevisionKey.main(key)) && key.compareTo(start) >= 0) { // damage must not lead back
                from = RevisionKey.put(spans.next(RevisionKey.main(key)), 0);
                return false;
            }
            if (!KvHash.survives(view.index(), revision, key, record, true, cell)) dead.add(key);
            return true;
        }
    }
}
