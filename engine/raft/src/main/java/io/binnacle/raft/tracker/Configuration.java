package io.binnacle.raft.tracker;

import io.binnacle.raft.ConfState;
import io.binnacle.raft.quorum.IdSet;
import io.binnacle.raft.quorum.JointQuorum;

/**
 * A membership configuration, thesis chapter 4.
 *
 * @param voters the voters, in two halves while the configuration is joint
 * @param autoLeave whether the leader leaves the joint configuration automatically
 * @param learners the non-voting members; no member is both a voter and a learner
 * @param learnersNext outgoing voters that become learners on leaving the joint configuration
 */
public record Configuration(JointQuorum voters, boolean autoLeave, IdSet learners, IdSet learnersNext) {

    public static final Configuration EMPTY = new Configuration(JointQuorum.EMPTY, false, IdSet.EMPTY, IdSet.EMPTY);

    /** The incoming voters, or all voters if the configuration is not joint. */
    public IdSet incoming() {
        return voters.incoming().voters();
    }

    /** The outgoing voters of a joint configuration. */
    public IdSet outgoing() {
        return voters.outgoing().voters();
    }

    /** Converts to the persisted form. */
    public ConfState confState() {
        return new ConfState(
                incoming().toList(), learners.toList(), outgoing().toList(), learnersNext.toList(), autoLeave, true);
    }

    /** Formatted as in etcd's logs. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("voters=").append(voters);
        if (!learners.isEmpty()) text.append(" learners=").append(learners);
        if (!learnersNext.isEmpty()) text.append(" learners_next=").append(learnersNext);
        if (autoLeave) text.append(" autoleave");
        return text.toString();
    }
}
