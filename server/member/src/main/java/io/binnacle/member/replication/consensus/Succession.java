package io.binnacle.member.replication.consensus;

import io.binnacle.member.replication.transport.Transport;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import java.util.function.LongPredicate;

/**
 * Makes a leader transfer leadership before its own removal is appended to the log. The new leader then knows that the
 * removal is committed, whatever happens to the departing member, and the cluster does not have to wait for an
 * election. Part of the consensus agent.
 */
public final class Succession {

    private final RaftNode raft;
    private final Transport transport;
    /** At most one transfer is attempted per this interval; after that attempt, the leader proposes its own removal. */
    private final long onceNanos;

    private boolean begun;
    private long begunNanos;

    Succession(RaftNode raft, Transport transport, long onceNanos) {
        this.raft = raft;
        this.transport = transport;
        this.onceNanos = onceNanos;
    }

    /**
     * Starts a leadership transfer if this change requires one first, and returns whether it is in progress. A transfer
     * lasts at most one election timeout.
     */
    boolean comesBefore(ConfChange change, long nowNanos) {
        boolean removesThis = change.type() == ConfChangeType.REMOVE_NODE && change.nodeId() == raft.id();
        boolean tried = begun && nowNanos - begunNanos < onceNanos;
        if (raft.role() != Role.LEADER || !removesThis || tried) return false;
        long heir = heir(raft, transport, voter -> true);
        if (heir == NodeId.NONE) return false;
        begun = true;
        begunNanos = nowNanos;
        raft.transferLeader(heir);
        return raft.handsOver();
    }

    /**
     * The reachable voter with the longest log; {@link NodeId#NONE} if none is eligible. A transfer to one that lags
     * takes long, and may never end if it needs a snapshot. Among equals, the one that has been connected longest wins.
     */
    public static long heir(RaftNode raft, Transport transport, LongPredicate eligible) {
        long heir = NodeId.NONE;
        long heirSince = 0;
        for (long voter : raft.confState().voters()) {
            long since = voter == raft.id() ? Transport.INACTIVE : transport.activeSince(voter);
            if (since == Transport.INACTIVE || !eligible.test(voter)) continue;
            long lead = heir == NodeId.NONE ? 1 : raft.match(voter) - raft.match(heir);
            if (lead > 0 || (lead == 0 && since - heirSince < 0)) {
                heir = voter;
                heirSince = since;
            }
        }
        return heir;
    }
}
