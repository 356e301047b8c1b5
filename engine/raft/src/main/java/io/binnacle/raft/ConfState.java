package io.binnacle.raft;

import java.util.List;

/**
 * The persisted form of a configuration: raftpb.ConfState.
 *
 * @param voters the voters, or the incoming half of a joint configuration
 * @param learners members that receive the log but do not vote
 * @param votersOutgoing the outgoing half of a joint configuration, otherwise empty
 * @param learnersNext outgoing voters that become learners on leaving the joint configuration
 * @param autoLeave whether the leader leaves the joint configuration automatically
 * @param autoLeaveSet whether {@code autoLeave} is present on the wire
 */
public record ConfState(
        List<Long> voters,
        List<Long> learners,
        List<Long> votersOutgoing,
        List<Long> learnersNext,
        boolean autoLeave,
        boolean autoLeaveSet) {

    public static final ConfState EMPTY = new ConfState(List.of(), List.of(), List.of(), List.of(), false, false);

    public ConfState {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
        votersOutgoing = List.copyOf(votersOutgoing);
        learnersNext = List.copyOf(learnersNext);
    }

    /** Creates a non-joint configuration. */
    public static ConfState of(List<Long> voters, List<Long> learners) {
        return new ConfState(voters, learners, List.of(), List.of(), false, true);
    }

    /** Whether the member is a voter in either half or a learner. Future learners are not checked. */
    public boolean contains(long id) {
        return voters.contains(id) || learners.contains(id) || votersOutgoing.contains(id);
    }

    /** Whether both have the same members in the same roles, ignoring order and field presence. */
    public boolean isEquivalentTo(ConfState other) {
        return autoLeave == other.autoLeave
                && same(voters, other.voters)
                && same(learners, other.learners)
                && same(votersOutgoing, other.votersOutgoing)
                && same(learnersNext, other.learnersNext);
    }

    private static boolean same(List<Long> one, List<Long> other) {
        return one.size() == other.size()
                && one.stream().sorted().toList().equals(other.stream().sorted().toList());
    }
}
