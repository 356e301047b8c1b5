package io.binnacle.raft.quorum;

/**
 * Two majorities that must both agree during a membership change, thesis §4.3.
 *
 * @param incoming the new voters, or all voters if the configuration is not joint
 * @param outgoing the old voters; empty if the configuration is not joint
 */
public record JointQuorum(Majority incoming, Majority outgoing) {

    public static final JointQuorum EMPTY = new JointQuorum(Majority.EMPTY, Majority.EMPTY);

    public static JointQuorum of(IdSet incoming, IdSet outgoing) {
        return new JointQuorum(new Majority(incoming), new Majority(outgoing));
    }

    /** Whether two majorities are needed. */
    public boolean isJoint() {
        return !outgoing.voters().isEmpty();
    }

    /** All voters in either half. */
    public IdSet all() {
        return incoming.voters().union(outgoing.voters());
    }

    /** Whether the member has a vote in either half. */
    public boolean contains(long id) {
        return incoming.voters().contains(id) || outgoing.voters().contains(id);
    }

    /** Whether there is a single voter and the configuration is not joint. */
    public boolean isSingleton() {
        return incoming.voters().size() == 1 && !isJoint();
    }

    /** The highest index that both majorities have acknowledged. */
    public long committedIndex(AckedIndexes acked) {
        return Math.min(incoming.committedIndex(acked), outgoing.committedIndex(acked));
    }

    /** The vote is won if it is won in both halves, and lost if it is lost in either. */
    public VoteResult result(Ballot ballot) {
        VoteResult in = incoming.result(ballot);
        VoteResult out = outgoing.result(ballot);
        if (in == out) return in;
        return in == VoteResult.LOST || out == VoteResult.LOST ? VoteResult.LOST : VoteResult.PENDING;
    }

    /** Formatted as in etcd's logs: {@code (1 2 3)&&(1)}. */
    @Override
    public String toString() {
        return isJoint() ? incoming + "&&" + outgoing : incoming.toString();
    }
}
