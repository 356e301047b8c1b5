package io.binnacle.raft.core;

import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.StepResult;
import org.jspecify.annotations.Nullable;

/** Processes one message: first the term check, then role-independent handling, then role-specific handling. */
record Stepper(Core core, Elections elections, LeaderRole leader, CandidateRole candidate, FollowerRole follower) {

    StepResult step(Message m) {
        if (m.type() == MessageType.VOTE_RESP || m.type() == MessageType.PRE_VOTE_RESP) elections.learnCommit(m);
        if (m.term() != 0) { // 0: local, or not tied to a term
            if (Long.compareUnsigned(m.term(), core.term()) > 0) {
                if (!adoptTerm(m)) return StepResult.OK;
            } else if (m.term() != core.term()) {
                onStale(m);
                return StepResult.OK;
            }
        }
        switch (m.type()) {
            case HUP -> campaign();
            case VOTE, PRE_VOTE -> elections.onVoteRequest(m);
            case STORAGE_APPEND_RESP -> {
                if (m.index() != 0) core.log.unstable().stableTo(m.logTerm(), m.index());
                onStoredSnapshot(m.snapshot());
            }
            case STORAGE_APPLY_RESP -> onApplied(m.entries());
            default -> {
                return switch (core.role()) {
                    case LEADER -> leader.step(m);
                    case CANDIDATE, PRE_CANDIDATE -> candidate.step(m);
                    case FOLLOWER -> follower.step(m);
                };
            }
        }
        return StepResult.OK;
    }

    void campaign() {
        elections.start(core.options.preVote() ? Elections.Campaign.PRE_ELECTION : Elections.Campaign.ELECTION);
    }

    /** A higher term makes any member a follower, thesis §3.3. Returns false if the message must be ignored. */
    private boolean adoptTerm(Message m) {
        switch (m.type()) {
            case VOTE, PRE_VOTE -> {
                boolean forced = m.isTransferCampaign();
                boolean leaderAlive =
                        core.options.checkQuorum() && core.leader() != NodeId.NONE && core.timer.leaseTicksLeft() > 0;
                if (leaderAlive && !forced) { // removed members must not disrupt the cluster, thesis §4.2.3
                    elections.ignore(m);
                    return false;
                }
                if (m.type() == MessageType.PRE_VOTE) return true; // refers to a term that has not started
            }
            case PRE_VOTE_RESP -> {
                // A granted pre-vote carries a future term. A rejection carries the rejecting member's term.
                if (!m.reject()) return true;
            }
            default -> {}
        }
        core.info(Core.hex(core.id) + " [term: " + core.term() + "] received a "
                + m.type().label() + " message with higher term from " + Core.hex(m.from()) + " [term: " + m.term()
                + "]");
        boolean fromLeader = switch (m.type()) {
            case APP, HEARTBEAT, SNAP -> true;
            default -> false;
        };
        core.becomeFollower(m.term(), fromLeader ? m.from() : NodeId.NONE);
        return true;
    }

    private void onStale(Message m) {
        switch (m.type()) {
            case APP, HEARTBEAT -> {
                if (core.options.checkQuorum() || core.options.preVote()) {
                    // We may be unable to win an election, yet have a higher term than a leader with a quorum. That
                    // leader must learn our term, or we would ignore each other forever.
                    core.outbox.sendAfterAppend(Message.bare(MessageType.APP_RESP, m.from(), core.id, core.term()));
                } else {
                    ignoreStale(m);
                }
            }
            case PRE_VOTE -> elections.refuse(m); // so that a stale candidate learns the term
            case STORAGE_APPEND_RESP -> {
                // Entries persisted in an earlier term may be about to be overwritten by a write in progress.
                if (m.index() != 0) {
                    core.info(Core.hex(core.id) + " [term: " + core.term() + "] ignored entry appends from a "
                            + m.type().label() + " message with lower term [term: " + m.term() + "]");
                }
                onStoredSnapshot(m.snapshot()); // a snapshot is committed, so its term does not matter
            }
            default -> ignoreStale(m);
        }
    }

    private void ignoreStale(Message m) {
        core.info(Core.hex(core.id) + " [term: " + core.term() + "] ignored a "
                + m.type().label() + " message with lower term from " + Core.hex(m.from()) + " [term: " + m.term()
                + "]");
    }

    private void onStoredSnapshot(@Nullable Snapshot snapshot) {
        if (snapshot != null) core.log.unstable().stableSnapshotTo(snapshot.index());
    }

    private void onApplied(EntrySlice entries) {
        if (!entries.isEmpty()) appliedTo(entries.last().index(), entries.encodedBytes());
    }

    /** Records that the state machine has applied up to an index; a snapshot may already have taken it further. */
    void appliedTo(long index, long bytes) {
        core.log.appliedTo(Math.max(index, core.log.applied()), bytes);
        leader.leaveJointIfDue();
    }
}
