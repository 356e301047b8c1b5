package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Commits sealed buffers to the file, one or more per transaction. Each transaction records the index and term of the
 * last entry it covers. Between commits it runs the steps of a defragmentation, or else of a scrub. This is the file's
 * only writer.
 */
final class Committer implements Agent {

    private static final double KEY_FILL_PERCENT = 0.9; // keys arrive in ascending order; as in etcd
    private static final long BUSY_NANOS = 1_000_000_000L;

    private final BackendConfig config;
    private final Clock clock;
    private final BufferQueue queue;
    private final AtomicReference<@Nullable DefragmentJob> defragmentation = new AtomicReference<>();
    private volatile Generation generation;
    private volatile ScrubJob scrub;
    private final BackendCounts counts = BackendCounts.none();
    private boolean failed;

    /** Until when the member counts as serving writes. */
    private long busyUntilNanos = Long.MIN_VALUE;

    Committer(BackendConfig config, Clock clock, BufferQueue queue, Generation generation) {
        this.config = config;
        this.clock = clock;
        this.queue = queue;
        this.generation = generation;
        this.scrub = new ScrubJob(generation.file(), clock);
    }

    @Override
    public String name() {
        return "committer";
    }

    @Override
    public int doWork() {
        int buffers = commit(false);
        return buffers > 0 ? buffers : stepJob();
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(nextStepNanos(defragmentation.get()), queue.nextDeadlineNanos());
    }

    private long nextStepNanos(@Nullable DefragmentJob job) {
        return job == null ? scrub.nextStepNanos() : job.nextStepNanos();
    }

    /** Commits all remaining complete entries. */
    @Override
    public void onClose() {
        while (!failed && commit(true) > 0) { // terminates: there are no more writers
        }
    }

    BackendCounts counts() {
        return counts;
    }

    /** The file currently being written. */
    Generation generation() {
        return generation;
    }

    /** Switches to another file. The caller must have claimed the file from the queue. */
    void generation(Generation next) {
        generation = next;
        scrub = new ScrubJob(next.file(), clock);
        endDefragmentation(DefragmentJob.State.FAILED);
    }

    /** Returns the running job, or starts a new one. */
    DefragmentJob defragment() {
        DefragmentJob fresh = new DefragmentJob(config, clock, counts);
        while (true) { // terminates: losing the race means there is a job to return
            DefragmentJob now = defragmentation.get();
            if (now != null && now.state() == DefragmentJob.State.RUNNING) return now;
            if (defragmentation.compareAndSet(now, fresh)) {
                fresh.begin(generation.file().sizeBytes());
                config.committerWaker().wake();
                return fresh;
            }
        }
    }

    boolean defragmenting() {
        DefragmentJob job = defragmentation.get();
        return job != null && job.state() == DefragmentJob.State.RUNNING;
    }

    void endDefragmentation(DefragmentJob.State how) {
        DefragmentJob job = defragmentation.getAndSet(null);
        if (job != null) job.end(how);
    }

    private int commit(boolean all) {
        List<WriteBuffer> batch = queue.take(clock.nanoTime(), all);
        if (batch.isEmpty()) return 0;
        try {
            write(batch);
            FilePin newest = generation.pin();
            queue.committed(batch, newest);
            for (Checkpoint checkpoint : batch.getLast().checkpoints()) checkpoint.ready(newest);
        } catch (RuntimeException | Error e) {
            fail(e);
            throw e;
        } finally {
            queue.idle();
        }
        config.committed().wake();
        return batch.size();
    }

    private void write(List<WriteBuffer> batch) {
        long began = clock.nanoTime();
        try (BoltWriter writer = generation.file().beginBesideReaders()) {
            prepare(writer);
            for (WriteBuffer buffer : batch) write(writer, buffer);
            WriteBuffer last = batch.getLast();
            saveCounter(writer, MetaKeys.CONSISTENT_INDEX, last.lastIndex());
            if (last.lastIndex() != 0) saveCounter(writer, MetaKeys.TERM, last.lastTerm());
            long filled = clock.nanoTime();
            writer.commit();
            long done = clock.nanoTime();
            busyUntilNanos = done + BUSY_NANOS;
            counts.fills().observeNanos(filled - began);
            counts.writes().observeNanos(done - filled);
            counts.commits().observeNanos(done - began);
        }
    }

    /** Tells a transaction how the key bucket is split. */
    static void prepare(BoltWriter writer) {
        writer.fillPercent(Bucket.KEY.bucketName(), KEY_FILL_PERCENT);
        writer.shortenLastLeaf(Bucket.KEY.bucketName());
    }

    private static void write(BoltWriter writer, WriteBuffer buffer) {
        WriteBuffer.Layer layer = buffer.capture();
        Bytes keyBucket = Bucket.KEY.bucketName();
        RevisionRun.Captured run = layer.run();
        int appendFrom = buffer.isLazy() ? afterOverlay(layer) : run.count();
        for (int at = 0; at < appendFrom; at++) writer.put(keyBucket, run.key(at), run.value(at));
        for (Bucket bucket : Bucket.values()) {
            OverlayMap.Node root = layer.overlay(bucket);
            if (root != null) write(writer, bucket, new PairSource.OfOverlay(root, Bytes.EMPTY));
        }
        writer.append(keyBucket, run, appendFrom);
    }

    /** The place in the run from which the overlay overrides nothing. */
    private static int afterOverlay(WriteBuffer.Layer layer) {
        OverlayMap.Node overlay = layer.overlay(Bucket.KEY);
        return overlay == null ? 0 : layer.run().lowerBound(overlay.lastKey().append((byte) 0));
    }

    private static void write(BoltWriter writer, Bucket bucket, PairSource pairs) {
        Bytes name = bucket.bucketName();
        while (pairs.advance()) {
            if (!OverlayMap.isTombstone(pairs.value())) {
                if (bucket == Bucket.TEST) writer.createBucket(name);
                writer.put(name, pairs.key(), pairs.value());
            } else if (bucket != Bucket.TEST || writer.hasBucket(name)) {
                var unused = writer.delete(name, pairs.key());
            }
        }
    }

    private static void saveCounter(BoltWriter writer, Bytes key, long value) {
        if (value != 0) writer.put(Bucket.META.bucketName(), key, MetaKeys.number(value));
    }

    private int stepJob() {
        DefragmentJob job = defragmentation.get();
        if (clock.nanoTime() < nextStepNanos(job) || !queue.claim()) return 0;
        try {
            long began = clock.nanoTime();
            if (job == null ? scrub.step() : job.step(generation.file())) queue.committed(List.of(), generation.pin());
            // Requests that need the disk get at least half of its time.
            if (job != null && began < busyUntilNanos && generation.file().isCold()) job.rest(clock.nanoTime() - began);
        } catch (RuntimeException | Error e) {
            fail(e);
            throw e;
        } finally {
            queue.idle();
        }
        if (job != null && job.state() != DefragmentJob.State.RUNNING) defragmentation.compareAndSet(job, null);
        config.committed().wake();
        return 1;
    }

    private void fail(Throwable cause) {
        if (failed) return;
        failed = true;
        config.fatal().accept(cause); // first, so that a rejected write is not reported as the cause
        queue.end();
        endDefragmentation(DefragmentJob.State.FAILED);
    }
}
