package io.binnacle.sim.check;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.snapshots.StartState;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.ConfState;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks at every step whom the members count as voters. A wrong count does harm only with several more faults, and
 * the next restart would erase it.
 */
public final class QuorumCheck {

    private static final String NAME = "quorum";

    /** The members that have ever run. */
    private final Set<Long> started = new HashSet<>();

    /** Checks that a member's Raft core counts the voters and learners that its database lists. */
    public static void judgeCount(Host host, LocalMember member) {
        ConfState listed = StartState.confStateOf(member.membership());
        ConfState counted = member.raft().confState();
        if (!counted.isEquivalentTo(listed)) throw violation(host, "lists " + listed + ", but counts " + counted);
    }

    /** Inspects a member whose core and database stand at the same entry. */
    void rests(Life life) {
        judgeCount(life.host(), life.member());
        Membership.State cluster = life.member().membership();
        long ran = cluster.members().stream()
                .filter(member -> !member.learner()
                        && (started.contains(member.id()) || !member.name().isEmpty()))
                .count();
        // Only the second voter may be added although the cluster then waits for it.
        if (cluster.voters() > 2 && 2 * ran <= cluster.voters()) {
            throw violation(
                    life.host(), "has " + cluster.voters() + " voters, of which only " + ran + " have ever run");
        }
    }

    /**
     * Checks that a starting member has at most one change above its commit index. With two, a majority of the voters
     * that it counts need not overlap with one of today's (thesis §4.1).
     */
    void started(Life life, WireInvariants wire) {
        LocalMember member = life.member();
        started.add(member.id());
        long before = wire.provenChange(member.raft().filter().logEnd());
        if (before > member.raft().committed()) {
            throw violation(
                    life.host(),
                    "starts with the commit index " + member.raft().committed()
                            + ", although its log has the change at " + before + " and a later one");
        }
    }

    private static Violation violation(Host host, String what) {
        return new Violation(NAME, "host " + host.number() + " " + what);
    }
}
