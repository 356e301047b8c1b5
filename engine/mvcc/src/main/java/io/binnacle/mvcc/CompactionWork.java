package io.binnacle.mvcc;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.KeyIndex;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs compactions sequentially and manages the handoff between the agent that finds dead records and the apply thread
 * that deletes them. One batch is in flight at a time, so neither gets ahead. Apply thread only, unless a method says
 * otherwise.
 */
final class CompactionWork {

    /**
     * The result of the agent's scan of one batch of records.
     *
     * @param dead the bucket keys of the records to delete
     * @param hash in the last batch, the hash of everything scanned
     * @param hashAsBefore whether it equals the hash reported for this revision before the compaction
     * @param nanos time since the job's first batch started, including pauses
     */
    record Found(CompactionJob job, List<Bytes> dead, boolean last, int hash, boolean hashAsBefore, long nanos) {}

    private final KeyIndex index;
    private final Backend backend;
    private final MvccConfig config;
    private final CompactionHashes hashes;
    private long scheduled;
    private long finished;
    private @Nullable CompactionJob running;
    /** The next job. Later jobs are merged with it, since a compaction subsumes all lower ones. */
    private @Nullable CompactionJob waiting;
    /** The key at which index trimming resumes for the running job; null once trimming is done. */
    private volatile @Nullable Bytes trimFrom;

    /** Whether the agent has yet to learn from the index which records go. Its first batch says that it has. */
    private boolean trimWaits;

    private @Nullable Found end;
    private long deleted;

    /** The job whose records the agent should scan. Written by the apply thread, read by the agent. */
    private volatile @Nullable CompactionJob scanning;
    /** Written by the apply thread, read by the agent. */
    private volatile @Nullable MvccView newest;
    /** Filled by the agent, emptied by the apply thread. */
    private final AtomicReference<@Nullable Found> found = new AtomicReference<>();

    /** Resumes any compaction that was in progress when the store was last written. */
    CompactionWork(
            KeyIndex index, Backend backend, MvccConfig config, CompactionHashes hashes, StoredKeys.Progress progress) {
        this.index = index;
        this.backend = backend;
        this.config = config;
        this.hashes = hashes;
        this.scheduled = progress.scheduled();
        this.finished = progress.finished();
        if (scheduled > finished) start(new CompactionJob(scheduled, finished, false));
    }

    /** Schedules a compaction, which starts once the earlier ones have finished. */
    CompactionJob schedule(long revision, long previousRevision) {
        boolean hashed = scheduled == finished && hashes.takesNext(backend.sizeInUseBytes());
        CompactionJob job = new CompactionJob(revision, previousRevision, hashed);
        scheduled = revision;
        backend.put(Bucket.META, StoredKeys.SCHEDULED, RevisionKey.put(revision, 0));
        if (running == null) {
            start(job);
        } else {
            if (waiting != null) waiting.joins(job);
            waiting = job;
        }
        return job;
    }

    private void start(CompactionJob job) {
        running = job;
        trimWaits = !job.hashed();
        if (!trimWaits) trimFrom = Bytes.EMPTY;
        end = null;
        deleted = 0;
        scanning = job;
    }

    /** The last job if it has not finished. */
    @Nullable
    CompactionJob last() {
        return waiting != null ? waiting : running;
    }

    /** The job that is still looking for records to delete. Thread-safe. */
    @Nullable
    CompactionJob scanning() {
        return scanning;
    }

    /** Whether {@link #applySlice} has work to do, as far as the calling thread can see. Thread-safe. */
    boolean sliceDue() {
        return found.get() != null || trimFrom != null;
    }

    /** Does a bounded amount of work and returns how much. */
    int applySlice() {
        CompactionJob job = running;
        if (job == null) return 0;
        int work = 0;
        if (trimFrom != null) {
            int leaves =
                    Math.ceilDiv(config.limits().turnKeys(), config.limits().leafKeys());
            trimFrom = index.trim(trimFrom, job.revision(), leaves);
            work++;
        }
        Found batch = found.get();
        if (batch != null) {
            if (trimWaits) trimFrom = Bytes.EMPTY;
            trimWaits = false;
            for (Bytes key : batch.dead) backend.delete(Bucket.KEY, key);
            work += 1 + batch.dead.size();
            deleted += batch.dead.size();
            if (batch.last) {
                end = batch;
                scanning = null; // before taking the batch, or the agent would start over
            }
            found.set(null);
        }
        if (end != null && trimFrom == null) finish(job, end);
        return work;
    }

    private void finish(CompactionJob job, Found scanned) {
        Check.that(scanned.job == job, "scan belongs to another compaction");
        backend.put(Bucket.META, StoredKeys.FINISHED, RevisionKey.put(job.revision(), 0));
        finished = job.revision();
        if (job.hashed()) {
            hashes.add(new CompactionHashes.Stored(
                    job.revision(), scanned.hash, job.previousRevision(), scanned.hashAsBefore));
        }
        config.compacted()
                .accept(new CompactionEnd(
                        job.revision(), job.previousRevision(), scanned.nanos, deleted, scanned.hash, job.hashed()));
        CompactionJob next = waiting;
        running = null;
        waiting = null;
        if (next != null) start(next);
        job.finish();
    }

    void published(MvccView view) {
        newest = view;
    }

    /**
     * Called by the agent. Returns the job to scan, or null if there is no job or the previous batch has not been
     * taken.
     */
    @Nullable
    CompactionJob toScan() {
        return found.get() == null ? scanning : null;
    }

    /** Called by the agent. Returns the latest view, which the caller must acquire. */
    @Nullable
    MvccView newest() {
        return newest;
    }

    /** Called by the agent to hand over a batch. The previous batch must have been taken. */
    void hand(Found batch) {
        boolean taken = found.compareAndSet(null, batch);
        Check.that(taken, "the previous compaction batch has not been taken");
    }

    MvccConfig config() {
        return config;
    }
}
