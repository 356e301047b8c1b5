package io.binnacle.client.diagnosis;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.api.status.Space;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.util.List;

/** The suggested commands that several rules share. */
final class Cures {
    private Cures() {}

    /** Identifies a learner by id, since {@code member replace NAME} would take it for the successor. */
    static String replace(MemberStatus member) {
        return "binnacle member replace "
                + (member.learner() ? Long.toHexString(member.id()) : forShell(member.label()));
    }

    static String at(MemberStatus member, String command) {
        return "etcdctl --endpoints=" + forShell(member.endpoint()) + " " + command;
    }

    /** Compacts at a revision that every healthy member has, and gives the space back. */
    static List<String> reclaim(ClusterStatus status) {
        return List.of("etcdctl compaction --physical " + sharedRevision(status), "etcdctl defrag --cluster");
    }

    /** Without a revision, each member would hash its latest, and those differ under writes. */
    static String compare(ClusterStatus status) {
        return "etcdctl endpoint hashkv --cluster --rev=" + sharedRevision(status);
    }

    private static String sharedRevision(ClusterStatus status) {
        long revision = Long.MAX_VALUE;
        for (MemberStatus member : status.withoutStandbys()) {
            long own = member.sample() == null ? 0 : member.sample().revision();
            if (own > 0 && member.state() == State.HEALTHY) revision = Math.min(revision, own);
        }
        return revision == Long.MAX_VALUE ? "REVISION" : Long.toString(revision);
    }

    static String list(Space.Prefix prefix) {
        if (prefix.isHidden()) return "binnacle status --user=root";
        return "etcdctl get --prefix --keys-only --limit=20 -- " + forShell(prefix.name());
    }
}
