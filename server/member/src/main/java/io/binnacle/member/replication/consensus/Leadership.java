package io.binnacle.member.replication.consensus;

import io.binnacle.raft.Role;
import io.binnacle.raft.core.RaftNode;

/**
 * This member's view of the leadership. Immutable.
 *
 * @param leader the leader's id, 0 if unknown
 * @param local whether this member is the leader
 * @param term this member's term
 * @param soleVoter whether this member is the only voter and has committed an entry in its term, so that nothing can
 *     commit without it
 */
public record Leadership(long leader, boolean local, long term, boolean soleVoter) {

    /** In place of a term: the request is no leader's decision, and any leader may take it. */
    public static final long ANY_TERM = 0;

    static final Leadership NONE = new Leadership(0, false, 0, false);

    static Leadership of(RaftNode raft) {
        return new Leadership(
                raft.leader(), raft.role() == Role.LEADER, raft.term(), raft.isSoleVoter() && raft.leadsWithCommit());
    }

    /** Whether this member is the leader and the sole voter. */
    public boolean leadsAlone() {
        return local && soleVoter;
    }

    /** Runs at every commit. A record's own {@code equals} is slow until the optimizing compiler has taken it. */
    boolean sameAs(Leadership other) {
        return leader == other.leader && local == other.local && term == other.term && soleVoter == other.soleVoter;
    }

    /** Whether the core may act on a request that was decided in this term. */
    public static boolean stands(long term, RaftNode raft) {
        return term == ANY_TERM || (raft.role() == Role.LEADER && raft.term() == term);
    }
}
