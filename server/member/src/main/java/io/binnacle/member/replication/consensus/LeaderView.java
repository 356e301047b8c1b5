package io.binnacle.member.replication.consensus;

import io.binnacle.io.Clock;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the consensus agent publishes about leadership. Only that agent updates it; any thread may read it. */
public final class LeaderView {

    private static final Logger LOG = LoggerFactory.getLogger("raft"); // same logger as the Raft core

    private final long self;
    private final Clock clock;
    private final long electionNanos;
    private volatile Leadership leadership = Leadership.NONE;

    /**
     * The applied index from which the local state includes every write acknowledged by any member;
     * {@link Long#MAX_VALUE} if that requires a quorum check.
     */
    private volatile long localReadsFrom = Long.MAX_VALUE;

    private volatile long leaderChanges;

    /** Whether the log was writing when the leader was lost, and has finished no write since. */
    private volatile boolean lostDuringWrite;

    /** Until this time, a lack of a leader is taken for the election that a transfer has called. */
    private volatile long transferEndNanos;

    LeaderView(long self, Clock clock, long electionNanos) {
        this.self = self;
        this.clock = clock;
        this.electionNanos = electionNanos;
        this.transferEndNanos = clock.nanoTime();
    }

    Leadership leadership() {
        return leadership;
    }

    public boolean missesLeader() {
        Leadership seen = leadership;
        if (seen.leader() != NodeId.NONE || lostDuringWrite || clock.nanoTime() - transferEndNanos < 0) return false;
        return leadership.sameAs(seen); // or the write or the transfer may have ended only after a new leader came
    }

    /** Sees a peer's message before the core does. */
    void heard(Message message) {
        boolean transfer = message.type() == MessageType.TIMEOUT_NOW
                || (message.type() == MessageType.VOTE && message.isTransferCampaign());
        if (transfer && leadership.leader() != NodeId.NONE) transferEndNanos = clock.nanoTime() + electionNanos;
    }

    /** Records that the log has finished a write. */
    void logStored() {
        if (lostDuringWrite) lostDuringWrite = false;
    }

    public long leaderChanges() {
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
    }

    private void log(String what, long leader, long term) {
        LOG.info("raft.node: {} {} leader {} at term {}", Member.hex(self), what, Member.hex(leader), term);
    }
}
