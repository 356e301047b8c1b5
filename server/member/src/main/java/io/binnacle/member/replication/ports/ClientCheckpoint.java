package io.binnacle.member.replication.ports;

import io.binnacle.backend.Checkpoint;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** A checkpoint held by a client, which counts against the limit until closed. Thread-safe. */
public final class ClientCheckpoint implements AutoCloseable {

    private final Checkpoint checkpoint;
    private final long revision;
    private final Semaphore permits;
    private final AtomicBoolean closed = new AtomicBoolean();

    ClientCheckpoint(Checkpoint checkpoint, long revision, Semaphore permits) {
        this.checkpoint = checkpoint;
        this.revision = revision;
        this.permits = permits;
    }

    /** The database as of one entry. Read it only while its state is ready. */
    public Checkpoint database() {
        return checkpoint;
    }

    /** The store's revision at that entry. */
    public long revision() {
        return revision;
    }

    /** Releases the pinned pages. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        checkpoint.close();
        permits.release();
    }
}
