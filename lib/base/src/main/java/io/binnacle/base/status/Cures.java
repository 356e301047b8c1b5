package io.binnacle.base.status;

import static io.binnacle.base.status.Words.forShell;

import io.binnacle.base.status.MemberStatus.State;
import java.util.List;

/** The commands that several rules name. */
final class Cures {
    private Cures() {}

    static String replace(MemberStatus member) {
        return "binnacle member replace " + forShell(member.label());
    }

    static String at(MemberStatus member, String command) {
        return "etcdctl --endpoints=" + forShell(member.endpoint()) + " " + command;
    }

    /** Compacts at a revision that every healthy member has, and gives the space back. */
    static List<String> reclaim(ClusterStatus status) {
        long revision = Long.MAX_VALUE;
        for (MemberStatus member : status.members()) {
            Vitals vitals = member.vitals();
            if (vitals != null && member.state() == State.HEALTHY) revision = Math.min(revision, vitals.revision());
        }
        return List.of(
                "etcdctl compaction --physical " + (revision == Long.MAX_VALUE ? "REVISION" : Long.toString(revision)),
                "etcdctl defrag --cluster");
    }
}
