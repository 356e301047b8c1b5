package io.binnacle.prove.twins;

import io.binnacle.prove.cluster.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The steps of a script. Each begins and ends with three members that serve. */
enum Mishap {
    RESTORE(DataMishaps::restore),
    OLD_MEMBER_RETURNS(DataMishaps::oldMemberReturns),
    ROLLBACK(DataMishaps::rollBack),
    REUSED_ADDRESS(DataMishaps::reuseAddress),
    CLONE(DataMishaps::cloneHost),
    FORCED_CLUSTER(DataMishaps::force),
    REPLACEMENTS(DataMishaps::replaceInTurn),
    ONE_DISK_STALLS(LoadMishaps::stallOne),
    ALL_DISKS_STALL(LoadMishaps::stallAll),
    SLOW_LEADER(LoadMishaps::slowLeader),
    DEAD_LEADER(LoadMishaps::killLeader),
    SLOW_ELECTION(LoadMishaps::electSlowly),
    NEARLY_FULL(LoadMishaps::fill),
    ADDITIONS_AT_ONCE(MemberMishaps::addAtOnce),
    REMOVALS_AT_ONCE(MemberMishaps::removeAtOnce),
    PROMOTION_AMONG_OTHERS(MemberMishaps::promoteAmongOthers);

    /**
     * All sites get the same order of hosts and the same random numbers. How many numbers a mishap draws must
     * therefore not depend on what the servers do.
     */
    interface Play {
        void on(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method has no state
    private final Play play;

    Mishap(Play play) {
        this.play = play;
    }

    void play(TwinSite site, SplittableRandom random) throws IOException, TwinSite.Failed {
        List<Node> order = new ArrayList<>(site.hosts);
        Collections.shuffle(order, random);
        site.withStandby("before " + this, TwinStandby::beginTrouble);
        play.on(site, order, random);
        site.observe("after " + this, site.hosts);
        site.withStandby("the standby is back after " + this, standby -> standby.endTrouble(undoesWrites()));
    }

    /** Whether the voters may end up without entries that a standby has. */
    private boolean undoesWrites() {
        return this == RESTORE || this == OLD_MEMBER_RETURNS || this == ROLLBACK || this == FORCED_CLUSTER;
    }
}
