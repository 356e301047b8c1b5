package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The batches that wait for the store, in order. When it is full the watch pauses, and further changes wait in the
 * cluster's own history. Thread-safe.
 */
final class Spool implements Closeable {
    /** Each holds an open file. */
    private static final int BATCHES_MAX = 128;

    private final Scheduler scheduler;
    private final long bytesMax;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long bytes;
    private boolean ended;

    Spool(Scheduler scheduler, long bytesMax) {
        this.scheduler = scheduler;
        this.bytesMax = bytesMax;
    }

    /** Takes over a batch. */
    synchronized void add(Batch batch) throws IOException {
        if (ended) {
            batch.close();
            return;
        }
        batches.add(batch);
        bytes += batch.rawBytes();
        notifyAll();
    }

    synchronized boolean hasRoom() {
        return bytes <= bytesMax && batches.size() < BATCHES_MAX;
    }

    /** Waits without a timeout: room comes only when the store takes a batch. */
    synchronized void awaitRoom() throws InterruptedException {
        scheduler.await(this, () -> hasRoom() || ended, Long.MAX_VALUE);
    }

    /** Whether batches wait. Ending deltas by the clock would then only give a slow store more objects to write. */
    synchronized boolean backlogged() {
        return !batches.isEmpty();
    }

    /** Hands over the oldest batch; null after the last. */
    synchronized @Nullable Batch take() throws InterruptedException {
        scheduler.await(this, () -> !batches.isEmpty() || ended, Long.MAX_VALUE);
        Batch batch = batches.poll();
        if (batch != null) bytes -= batch.rawBytes();
        notifyAll();
        return batch;
    }

    /** Accepts no more batches. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Discards what is left. */
    @Override
    public synchronized void close() throws IOException {
        end();
        for (Batch batch; (batch = batches.poll()) != null; ) batch.close();
    }
}
