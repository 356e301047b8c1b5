package io.binnacle.member.replication.snapshots;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.raftlog.LogWriter;
import io.binnacle.raft.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a snapshot is due and takes it: first the database is made durable at exactly this entry, then the log
 * writer writes the snapshot file and log record. Part of the apply agent.
 */
public final class Snapshots {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final Backend backend;
    private final LogWriter logWriter;
    private final Waker waker;

    private final long everyEntries;
    private long lastIndex;
    private boolean forced;
    private volatile boolean underWay;
    private volatile boolean held;
    /** Set when the last attempt failed, so that the next duty cycle retries. */
    private volatile boolean missed;

    /** {@code lastIndex} is the index of the latest snapshot. */
    public Snapshots(Backend backend, LogWriter logWriter, Waker waker, long everyEntries, long lastIndex) {
        this.backend = backend;
        this.logWriter = logWriter;
        this.waker = waker;
        this.everyEntries = everyEntries;
        this.lastIndex = lastIndex;
    }

    /** Forces a snapshot on the next duty cycle, regardless of the entry count. */
    public void force() {
        forced = true;
    }

    /** Sets whether the log must keep its entries for a database that is yet to come. Thread-safe. */
    public void hold(boolean now) {
        held = now;
    }

    /** Records that a snapshot at this index was received from another member. */
    public void taken(long index) {
        lastIndex = index;
        forced = false;
        missed = false;
    }

    /** Whether a snapshot has yet to be written. */
    public boolean pending() {
        return forced || missed || underWay;
    }

    /** Called between entries; nothing has been written since the last one. */
    public void maybeTrigger(AppliedPosition at) {
        long appliedIndex = at.index();
        // No leader writes in term 1, so a snapshot of that term is the mark of a restore.
        boolean due = forced || missed || (appliedIndex - lastIndex > everyEntries && at.term() > 1);
        if (!due || underWay || held || (appliedIndex == lastIndex && !missed)) return;
        LOG.atInfo()
                .addKeyValue("local-member-applied-index", appliedIndex)
                .addKeyValue("local-member-snapshot-index", lastIndex)
                .addKeyValue("local-member-snapshot-count", everyEntries)
                .log("triggering snapshot");
        forced = false;
        missed = false;
        underWay = true;
        lastIndex = appliedIndex;
        Snapshot snapshot = at.snapshot();
        Checkpoint checkpoint = backend.checkpoint();
        checkpoint.onSettled(() -> {
            boolean ready = checkpoint.state() == Checkpoint.State.READY;
            checkpoint.close();
            if (ready) {
                handOver(snapshot);
            } else {
                miss();
            }
        });
    }

    private void handOver(Snapshot snapshot) {
        boolean taken = logWriter.offer(new LogWriter.SnapshotTask(snapshot, () -> {
            underWay = false;
            LOG.atInfo().addKeyValue("snapshot-index", snapshot.index()).log("saved snapshot to disk");
        }));
        if (!taken) miss();
        waker.wake();
    }

    /** May be called by any agent. */
    private void miss() {
        missed = true;
        underWay = false;
    }
}
