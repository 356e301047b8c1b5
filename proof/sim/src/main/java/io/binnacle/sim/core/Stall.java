package io.binnacle.sim.core;

import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.core.RaftNode;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which a group may stand still while a member is down or installs a snapshot. The last three are known
 * faults that etcd has too. Nothing excuses a group once all its machines run.
 */
enum Stall {
    NO_QUORUM("no quorum runs"),
    INSTALL("a change or a snapshot to send waits for an install"),
    LEADER_OF_TWO("the leader of two committed its own removal, and stopped before the other heard of that"),
    MISSED_PROMOTION("the member with the longest log has not heard that it has become a voter"),
    MISSED_CHANGE("the member with the longest log has not heard of a change, and the quorum before it is lost");

    private static final Comparator<RaftNode> BY_LOG =
            Comparator.comparingLong(RaftNode::lastTerm).thenComparingLong(RaftNode::lastIndex);

    final String words;

    Stall(String words) {
        this.words = words;
    }

    /** Why the group stands still, or null if it has no excuse. */
    static @Nullable Stall of(Group group) {
        List<Machine> running = group.machines.stream().filter(Machine::runs).toList();
        if (running.stream().anyMatch(each -> needsItsInstall(each, running))) return INSTALL;
        State latest = group.laws.latest();
        if (!Laws.isQuorum(latest.members(), id -> group.machine(id).runs())) return NO_QUORUM;
        if (group.leader() != null || running.size() == group.machines.size()) return null;

        // The running voters are a quorum, and would elect any of those with the longest log.
        List<RaftNode> voters = running.stream()
                .map(Machine::node)
                .filter(node -> isVoter(latest.members(), node.id()))
                .sorted(BY_LOG.reversed())
                .toList();
        Stall stall = null;
        for (RaftNode node : voters) {
            if (BY_LOG.compare(node, voters.getFirst()) < 0) break;
            stall = hindering(node, group);
            if (stall == null) return null;
        }
        return stall;
    }

    /** A leader that cannot send a snapshot yet is relieved by {@code StepDown}, a duty that the model lacks. */
    private static boolean needsItsInstall(Machine machine, List<Machine> running) {
        if (!machine.driver().installs()) return false;
        long base = machine.disk.base();
        return machine.disk.read(base + 1, machine.node().committed() + 1).stream()
                        .anyMatch(Entry::changesMembership)
                || (machine.driver().leads()
                        && running.stream().anyMatch(each -> isBehind(each.id, machine.node(), base)));
    }

    private static boolean isBehind(long id, RaftNode leader, long index) {
        return isVoter(leader.confState(), id) && leader.match(id) < index;
    }

    /** The known fault that keeps this voter from being elected, or null. */
    private static @Nullable Stall hindering(RaftNode node, Group group) {
        State latest = group.laws.latest();
        if (node.committed() >= latest.changedAt()) return null;
        ConfState counted = node.confState();
        if (!isVoter(counted, node.id())) return MISSED_PROMOTION;
        LongPredicate runs = id -> group.machine(id).runs();
        if (Laws.isQuorum(counted, runs)) return null;
        if (Laws.isQuorum(counted, runs.or(id -> !latest.hasRemoved(id)))) return MISSED_CHANGE;
        boolean leaderLeft = counted.voters().stream()
                .anyMatch(id -> latest.hasRemoved(id) && group.laws.committedBy(id) > node.committed());
        return counted.voters().size() == 2 && leaderLeft ? LEADER_OF_TWO : null;
    }

    private static boolean isVoter(ConfState members, long id) {
        return members.voters().contains(id) || members.votersOutgoing().contains(id);
    }
}
