package io.binnacle.etcd.metrics;

import io.binnacle.base.Release;
import io.binnacle.base.metrics.Series;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Metrics for a member's place in its cluster. */
final class ClusterSeries {

    private ClusterSeries() {}

    /** Registers the member's role and its progress through the log. */
    static void consensus(Series series, LocalMember member) {
        series.gauge(
                "etcd_server_has_leader",
                "Whether or not a leader exists. 1 is existence, 0 is not.",
                () -> member.raft().leadership().leader() == 0 ? 0 : 1);
        series.gauge(
                "etcd_server_is_leader",
                "Whether or not this member is a leader. 1 if is, 0 otherwise.",
                () -> member.raft().leadership().local() ? 1 : 0);
        series.gauge(
                "etcd_server_is_learner",
                "Whether or not this member is a learner. 1 if is, 0 otherwise.",
                () -> isLearner(member) ? 1 : 0);
        series.counter(
                "etcd_server_leader_changes_seen_total",
                "The number of leader changes seen.",
                () -> member.raft().leaderChanges());
        series.gauge(
                "etcd_server_proposals_committed_total",
                "The total number of consensus proposals committed.",
                () -> member.raft().committed());
        series.gauge(
                "etcd_server_proposals_applied_total",
                "The total number of consensus proposals applied.",
                () -> member.published().appliedIndex());
        series.gauge(
                "etcd_server_proposals_pending",
                "The current number of pending proposals to commit.",
                () -> member.proposals().pending());
    }

    /** Registers the ids and versions of the member and its cluster. */
    static void identity(Series series, LocalMember member) {
        series.constant(
                "etcd_server_version",
                "Which version is running. 1 for 'server_version' label with current version.",
                "server_version=\"" + SemVer.SERVER + "\"",
                1);
        Release release = Release.running();
        series.constant(
                "binnacle_build_info",
                "Which release of Binnacle is running. Always 1.",
                "commit=\"" + release.commit() + "\",version=\"" + release.version() + "\"",
                1);
        series.constant(
                "etcd_server_id",
                "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.",
                "server_id=\"" + Member.hex(member.id()) + "\"",
                1);
        series.labelled(
                "etcd_cluster_version",
                "gauge",
                "Which version is running. 1 for 'cluster_version' label with current cluster version",
                () -> clusterVersion(member.membership().clusterVersion()));
        series.family(out -> knownPeers(out, member));
    }

    private static Map<String, Integer> clusterVersion(@Nullable SemVer version) {
        return version == null ? Map.of() : Map.of("cluster_version=\"" + version.majorMinor() + "\"", 1);
    }

    /** One series per member, including this one. A removed member keeps its series, with value 0. */
    private static void knownPeers(StringBuilder out, LocalMember member) {
        Map<Long, Integer> known = new TreeMap<>(Long::compareUnsigned);
        Membership.State cluster = member.membership();
        cluster.removed().forEach(id -> known.put(id, 0));
        cluster.members().forEach(each -> known.put(each.id(), 1));
        Series.head(out, "etcd_network_known_peers", "gauge", "The current number of known peers.");
        String local = "Local=\"" + Member.hex(member.id()) + "\",Remote=\"";
        known.forEach((id, now) -> Series.line(out, "etcd_network_known_peers", local + Member.hex(id) + "\"", now));
    }

    private static boolean isLearner(LocalMember member) {
        Member self = member.membership().member(member.id());
        return self != null && self.learner();
    }
}
