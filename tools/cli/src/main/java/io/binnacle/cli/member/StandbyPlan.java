package io.binnacle.cli.member;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.base.Check;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.etcdctl.CheckTakeover;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a cluster can take a standby, and with which settings. Pure.
 *
 * @param learnersMax the voters' limit, as the operator says; etcd does not report it
 */
record StandbyPlan(String name, List<String> peerUrls, long learnersMax) {
    /** Whether an earlier run has added the learner. */
    boolean isAdded(ClusterStatus status) {
        return status.members().stream().anyMatch(this::isOwn);
    }

    private boolean isOwn(MemberStatus member) {
        return member.learner()
                && member.name().isEmpty()
                && Set.copyOf(member.peerUrls()).equals(Set.copyOf(peerUrls));
    }

    private List<MemberStatus> others(ClusterStatus status) {
        return status.members().stream().filter(each -> !isOwn(each)).toList();
    }

    private long freePlaces(ClusterStatus status) {
        return learnersMax
                - others(status).stream().filter(MemberStatus::learner).count();
    }

    /** Why it cannot be added, and what to do; null if it can. */
    @Nullable
    String obstacle(ClusterStatus status) {
        if (!name.matches("[\\w.-]+")) return "the name must consist of letters, digits, '.', '_' and '-'";
        for (MemberStatus each : others(status)) {
            if (each.name().equals(name) || !Collections.disjoint(each.peerUrls(), peerUrls)) {
                return "the member " + each.label() + " has that name or address"
                        + (each.role() == MemberStatus.Role.STANDBY
                                ? ". To add it anew, first run binnacle member remove-standby " + forShell(each.label())
                                : "");
            }
            if (each.sample() == null) continue;
            var problem = CheckTakeover.version(each.sample().version()).orElse(null);
            if (problem != null && problem.refusal()) return each.label() + " " + problem.text();
            if (learnersMax > 1 && each.sample().version().startsWith("3.5."))
                return each.label() + " runs etcd 3.5, which allows only one learner";
        }
        return freePlaces(status) > 0
                ? null
                : "no place for a learner is free. Restart all members with a higher --max-learners, and give it here"
                        + " too";
    }

    /** One for each release with a known fault, if there is no {@link #obstacle}. */
    List<String> warnings(ClusterStatus status) {
        return others(status).stream()
                .filter(each -> each.sample() != null)
                .map(each -> Check.present(each.sample()).version())
                .distinct()
                .filter(version -> CheckTakeover.version(version).isPresent())
                .map(version -> "warning: etcd " + version + " applies some writes that later releases reject, with"
                        + " authentication on or during an alarm. The standby's keys may then differ, which binnacle"
                        + " status reports. Upgrade etcd to its newest patch release")
                .toList();
    }

    /** The lines of an environment file. */
    List<String> settings(ClusterStatus status) {
        String cluster = Stream.concat(
                        others(status).stream()
                                .flatMap(each -> each.peerUrls().stream().map(url -> each.label() + "=" + url)),
                        peerUrls.stream().map(url -> name + "=" + url))
                .collect(Collectors.joining(","));
        List<String> lines = new ArrayList<>(List.of(
                "# Start Binnacle with these, an empty data directory, and its own listen URLs, client URLs and"
                        + " certificates.",
                "BINNACLE_ROLE=standby",
                "ETCD_NAME=" + name,
                "ETCD_INITIAL_ADVERTISE_PEER_URLS=" + forShell(String.join(",", peerUrls)),
                "ETCD_INITIAL_CLUSTER=" + forShell(cluster),
                "ETCD_INITIAL_CLUSTER_STATE=existing",
                "ETCD_MAX_LEARNERS=" + learnersMax));
        if (status.quotaBytes() > 0) lines.add("ETCD_QUOTA_BACKEND_BYTES=" + status.quotaBytes());
        lines.add("# For a take-over, also copy the voters' --max-request-bytes, --max-txn-ops, --auth-token and"
                + " --auto-compaction flags.");
        if (freePlaces(status) == 1) {
            lines.add("# It takes the last place for a learner. kubeadm join, scaling up and a rejoin each"
                    + " need one:");
            lines.add("# remove the standby for that time, or first raise --max-learners on all members (etcd 3.6 and"
                    + " later).");
        }
        return lines;
    }
}
