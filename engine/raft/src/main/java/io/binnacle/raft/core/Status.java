package io.binnacle.raft.core;

import io.binnacle.raft.HardState;
import io.binnacle.raft.SoftState;
import io.binnacle.raft.tracker.ProgressState;
import java.util.List;

/**
 * A member's status, for operators.
 *
 * @param hardState its term, vote and commit index
 * @param softState its leader and role
 * @param applied the last index applied to its state machine
 * @param transferee the target of a leadership transfer, or 0 for none
 * @param members the progress of each member if this is the leader, otherwise empty
 * @param hearsLeader whether it leads, or has heard from its leader within an election timeout
 */
public record Status(
        long id,
        HardState hardState,
        SoftState softState,
        long applied,
        long transferee,
        List<Member> members,
        boolean hearsLeader) {

    /**
     * The leader's view of one member.
     *
     * @param match the highest index known to be in its log
     * @param next the next index to send
     * @param recentActive whether it has responded since the last quorum check
     */
    public record Member(long id, long match, long next, ProgressState state, boolean recentActive) {}
}
