package io.binnacle.member.consensus;

import io.binnacle.io.Clock;
import io.binnacle.member.apply.Member;
import io.binnacle.raft.NodeId;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the consensus agent publishes about leadership. Only that agent updates it; any thread may read it. */
final class LeaderView {

    private static final Logger LOG = LoggerFactory.getLogger("raft"); // same logger as the Raft core

    private final long self;
    private final Clock clock;
    private volatile Leadership leadership = Leadership.NONE;

    /**
     * The applied index from which the local state includes every write acknowledged by any member;
     * {@link Long#MAX_VALUE} if that requires a quorum check.
     */
    private volatile long localReadsFrom = Long.MAX_VALUE;

    private volatile long leaderChanges;

    /** Whether the log was writing when the leader was lost, and has finished no write since. */
    private volatile boolean lostDuringWrite;

    LeaderView(long self, Clock clock) {
        this.self = self;
        this.clock = clock;
    }

    synchronized boolean awaitLeader(long id, long nanos) throws InterruptedException {
        long deadlineNanos = clock.nanoTime() + nanos;
        while (leadership.leader() != id) {
            long leftNanos = deadlineNanos - clock.nanoTime();
            if (leftNanos <= 0) return false;
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        return true;
    }

    Leadership leadership() {
        return leadership;
    }

    boolean missesLeader() {
        return leadership.leader() == NodeId.NONE && !lostDuringWrite;
    }

    /** Records that the log has finished a write. */
    void logStored() {
        if (lostDuringWrite) lostDuringWrite = false;
    }

    long leaderChanges() {
        return leaderChanges;
    }

    long localReadsFrom() {
        return localReadsFrom;
    }

    /** Makes a sole voter's local reads wait until this index is applied. */
    void deferLocalReads(long index) {
        if (leadership.leadsAlone()) localReadsFrom = index;
    }

    /** Publishes a changed leadership; {@code committed} is the core's commit index. */
    void publish(Leadership now, long committed, boolean logIsWriting) {
        Leadership before = leadership;
        if (!now.leadsAlone()) {
            localReadsFrom = Long.MAX_VALUE;
        } else if (!before.leadsAlone()) {
            localReadsFrom = committed; // others may already have applied it and responded
        }
        if (now.leader() != before.leader()) {
            if (now.leader() == NodeId.NONE) lostDuringWrite = logIsWriting;
            if (before.leader() != NodeId.NONE) log("lost", before.leader(), now.term());
            if (now.leader() != NodeId.NONE) {
                long seen = leaderChanges + 1; // there is only one writer
                leaderChanges = seen;
                log("elected", now.leader(), now.term());
            }
        }
        leadership = now;
        synchronized (this) {
            notifyAll();
        }
    }

    private void log(String what, long leader, long term) {
        LOG.info("raft.node: {} {} leader {} at term {}", Member.hex(self), what, Member.hex(leader), term);
    }
}
