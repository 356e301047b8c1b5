package io.binnacle.member.consensus;

import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChangeSingle;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.core.RaftNode;

/**
 * Has a leader hand over its lead before its own removal enters the log. So whoever leads afterwards knows that the
 * removal is committed, whatever becomes of the member that leaves, and nobody waits for an election. A part of the
 * consensus agent.
 */
final class Succession {

    private final RaftNode raft;
    private final Transport transport;
    /** In which a lead is handed over once at most: then the removal goes through the leader that it concerns. */
    private final long onceNanos;

    private boolean begun;
    private long begunNanos;

    Succession(RaftNode raft, Transport transport, long onceNanos) {
        this.raft = raft;
        this.transport = transport;
        this.onceNanos = onceNanos;
    }

    /**
     * Whether another member is to lead before this change may be proposed, and takes over now; that lasts an election
     * timeout at most.
     */
    boolean comesBefore(MembershipChange change, long nowNanos) {
        if (raft.role() != Role.LEADER || !removesThis(change) || isRecent(nowNanos)) return false;
        long heir = heir();
        if (heir == NodeId.NONE) return false;
        begun = true;
        begunNanos = nowNanos;
        raft.transferLeader(heir);
        return raft.handsOver();
    }

    /** Whether the lead was handed over for a removal not long ago. */
    boolean isRecent(long nowNanos) {
        return begun && nowNanos - begunNanos < onceNanos;
    }

    private boolean removesThis(MembershipChange change) {
        for (ConfChangeSingle single : change.asV2().changes()) {
            if (single.type() == ConfChangeType.REMOVE_NODE && single.nodeId() == raft.id()) return true;
        }
        return false;
    }

    /** Of the voters that are reached, the one whose log is the longest. */
    private long heir() {
        long heir = NodeId.NONE;
        for (long voter : raft.confState().voters()) {
            if (voter == raft.id() || transport.activeSince(voter) == Transport.INACTIVE) continue;
            if (heir == NodeId.NONE || raft.match(voter) > raft.match(heir)) heir = voter;
        }
        return heir;
    }
}
