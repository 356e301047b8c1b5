package io.binnacle.client.diagnosis;

import io.binnacle.client.diagnosis.MemberReport.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Notices a half-done upgrade: members that answer, and run different programs or builds. */
record UpgradeRule(ClusterStatus status) {

    /** A note that says who runs what; empty if all run the same, as far as they tell. */
    Optional<HealthFinding> finding() {
        Map<String, List<String>> names = new TreeMap<>();
        for (MemberStatus member : status.members()) {
            MemberReport sample = member.sample();
            if (sample == null || !counts(member, sample)) continue;
            names.computeIfAbsent(sample.build(), build -> new ArrayList<>()).add(member.label());
        }
        if (names.size() < 2) return Optional.empty();
        String builds = names.entrySet().stream()
                .map(each -> each.getKey() + " on " + String.join(", ", each.getValue()))
                .collect(Collectors.joining("; "));
        boolean etcdRemains = status.members().stream()
                .map(MemberStatus::sample)
                .anyMatch(sample -> sample != null && sample.server() != Server.BINNACLE);
        return Optional.of(new HealthFinding(
                ClusterHealth.HEALTHY,
                "version",
                "the members run different releases: " + builds + ". Finish the upgrade, one member at a time",
                etcdRemains ? List.of("binnacle check takeover") : List.of()));
    }

    /**
     * A standby is meant to differ from voters that all run etcd. A member whose metrics cannot be read tells only a
     * version of etcd, so it may run the same as any member with that version.
     */
    private boolean counts(MemberStatus member, MemberReport sample) {
        List<MemberReport> known = status.withoutStandbys().stream()
                .map(MemberStatus::sample)
                .filter(each -> each != null && each.server() != Server.UNKNOWN)
                .toList();
        if (member.role() == MemberStatus.Role.STANDBY && known.stream().allMatch(each -> each.server() == Server.ETCD))
            return false;
        return sample.server() != Server.UNKNOWN
                || known.stream().noneMatch(each -> each.version().equals(sample.version()));
    }
}
