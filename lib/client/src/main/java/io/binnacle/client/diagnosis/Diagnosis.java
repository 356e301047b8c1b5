package io.binnacle.client.diagnosis;

import io.binnacle.api.status.Certificate;
import io.binnacle.api.status.Space;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.client.diagnosis.ClusterStatus.Alarm;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.client.etcd.RpcFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The rules that turn a {@link ClusterStatus} into findings. */
final class Diagnosis {
    /** A member rejects writes once its applied index is this far behind its commit index. */
    private static final long LAG_ENTRIES_MAX = 5_000;
    /** As in the alert {@code EtcdQuotaLow}. */
    private static final long QUOTA_PERCENT_FULL = 90;

    /** As in the alert {@code EtcdMemoryLow}. */
    private static final int INDEX_PERCENT_FULL = 80;

    /** A volume is nearly full if less than a tenth is free, and less than this, which is the default quota. */
    private static final long VOLUME_BYTES_LOW = 2L << 30;

    private static final String DISARM = "etcdctl alarm disarm";

    private final ClusterStatus status;
    private final List<HealthFinding> findings = new ArrayList<>();

    private Diagnosis(ClusterStatus status) {
        this.status = status;
    }

    /** The findings, worst first. */
    static List<HealthFinding> of(ClusterStatus status) {
        Diagnosis diagnosis = new Diagnosis(status);
        diagnosis.quorum();
        diagnosis.leaders();
        status.alarms().forEach(diagnosis::alarm);
        diagnosis.findings.addAll(status.gaps());
        diagnosis.hashes();
        status.withoutStandbys().forEach(diagnosis::state);
        status.members().forEach(diagnosis::faults);
        status.withoutStandbys().forEach(diagnosis::lagAndQuota);
        status.withoutStandbys().forEach(diagnosis::index);
        status.withoutStandbys().forEach(diagnosis::volume);
        status.withoutStandbys().forEach(diagnosis::pages);
        diagnosis.joins();
        diagnosis.refusedPrefixes();
        diagnosis.findings.addAll(new StandbyRules(status).findings());
        new UpgradeRule(status).finding().ifPresent(diagnosis.findings::add);
        status.certificates().forEach(diagnosis::certificate);
        return diagnosis.findings.stream().sorted(HealthFinding.WORST_FIRST).toList();
    }

    private void quorum() {
        if (status.healthyVoters() > 0) return;
        Optional<HealthFinding> takeover = new StandbyRules(status).takeover();
        if (takeover.isPresent()) {
            findings.add(takeover.orElseThrow());
        } else if (!any(State.UNCHECKED) && any(State.LEADERLESS)) {
            add(
                    ClusterHealth.CRITICAL,
                    "quorum",
                    "no quorum: no member that answers can commit a write. Bring back a majority of the voters."
                            + " Only if they are lost for good, recover from a survivor's directory",
                    "binnacle recover --data-dir=DIRECTORY");
        } else if (!any(State.UNCHECKED) && any(State.STALLED)) {
            // A leader without a quorum steps down within two election timeouts, so this is no case for recovery yet.
            add(
                    ClusterHealth.CRITICAL,
                    "quorum",
                    "no quorum in time: the members that answer have a leader, but committed no write. Start any voter"
                        + " that is down. Otherwise check their load and disks, and try a longer --command-timeout");
        } else if (status.gaps().stream().noneMatch(gap -> gap.check().equals("quorum"))) {
            findings.add(unchecked());
        }
    }

    private HealthFinding unchecked() {
        String text = "no voter could be checked";
        if (!status.members().isEmpty()) return new HealthFinding(ClusterHealth.UNKNOWN, "quorum", text);
        return new HealthFinding(
                ClusterHealth.UNKNOWN,
                "quorum",
                text + ". Check --endpoints, and start the members. Only if the data of all is lost, restore the backup"
                        + " on one member's host, which prints the commands for the others",
                "etcdbrctl restore --accept");
    }

    private boolean any(State state) {
        return status.withoutStandbys().stream().anyMatch(member -> member.state() == state);
    }

    /** Detects a split brain: a member that lost its data can start a second cluster with the ids of the first. */
    private void leaders() {
        List<String> leaders = status.withoutStandbys().stream()
                .filter(member -> member.state() == State.HEALTHY
                        && member.sample() != null
                        && member.sample().leader() == member.id())
                .map(MemberStatus::label)
                .toList();
        if (leaders.size() < 2) return;
        add(
                ClusterHealth.CRITICAL,
                "leaders",
                String.join(" and ", leaders) + " each lead and commit writes. If that lasts, the cluster has split:"
                        + " stop the member that has lost its data",
                "binnacle member replace NAME");
    }

    private void alarm(Alarm alarm) {
        String text = "alarm " + alarm.type() + (alarm.memberId() == 0 ? "" : " on " + status.label(alarm.memberId()));
        switch (alarm.type()) {
            case "NOSPACE" -> {
                List<String> cure = new ArrayList<>(Cures.reclaim(status));
                cure.add(DISARM);
                String advice = ": writes are refused. Delete keys, compact, defragment, then run " + DISARM;
                findings.add(new HealthFinding(ClusterHealth.CRITICAL, "alarm", text + advice, cure));
            }
            case "CORRUPT" ->
                add(
                        ClusterHealth.CRITICAL,
                        "alarm",
                        text + ": writes are refused. Compare the hashes, then stop and replace the member that differs"
                                + " from the majority. The alarm may name another",
                        Cures.compare(status),
                        "binnacle member replace NAME",
                        DISARM);
            default -> add(ClusterHealth.DEGRADED, "alarm", text, DISARM);
        }
    }

    /** Both sides see a difference, and only the outvoted member knows whose it is. */
    private void hashes() {
        List<String> witnesses = new ArrayList<>();
        boolean explained = false;
        for (MemberStatus member : status.withoutStandbys()) {
            MemberMetrics vitals = member.vitals();
            if (vitals == null) continue;
            explained |= vitals.outvoted() || vitals.damaged();
            if (vitals.hashMismatch()) witnesses.add(member.label());
            if (vitals.outvoted() && !vitals.damaged()) findings.add(outvoted(member));
        }
        if (explained || witnesses.isEmpty()) return;
        add(
                ClusterHealth.DEGRADED,
                "hashes",
                "the members' data differed in the last comparison by " + String.join(", ", witnesses)
                        + ". If that lasts, stop and replace the member that differs from the majority",
                Cures.compare(status),
                "binnacle member replace NAME");
    }

    static HealthFinding outvoted(MemberStatus member) {
        return new HealthFinding(
                ClusterHealth.CRITICAL,
                "hashes",
                member.label() + " has other data than the majority, and serves it. Unless its log says that it"
                        + " repairs itself, stop and replace it",
                Cures.replace(member));
    }

    private void faults(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        if (vitals == null) return;
        if (vitals.unexpectedErrors()) {
            add(
                    ClusterHealth.DEGRADED,
                    "errors",
                    member.label() + " has met an unexpected error in the last hour. Read its log, and report the bug");
        }
        for (String file : vitals.staleAuthorities()) {
            add(
                    ClusterHealth.DEGRADED,
                    "certificate",
                    member.label() + " cannot use the CA file " + file + ", and will not start with it. Put it right");
        }
    }

    private void state(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        if (vitals != null && vitals.shedsClients()) {
            add(
                    ClusterHealth.DEGRADED,
                    vitals.damaged() ? "damage" : "disk",
                    member.label() + (vitals.damaged() ? " has a damaged database" : " has a stalled disk")
                            + ". If that lasts, stop and replace it",
                    Cures.replace(member));
            return;
        }
        if (member.state() == State.UNSTARTED && !status.senders(member).isEmpty()) {
            add(ClusterHealth.DEGRADED, "member", member.label() + " is new, and still receives the database");
            return;
        }
        boolean hidden = status.isConnected(member);
        String problem = switch (member.state()) {
            case HEALTHY -> "";
            case HIDDEN -> "counts as serving, since its peers are connected to it, but is not reachable from here";
            case UNCHECKED -> "could not be checked";
            case STALLED -> "has a leader, but committed nothing in time";
            case LEADERLESS -> "has no leader";
            case UNREACHABLE ->
                (hidden ? "is connected to its peers, but " : "") + "does not answer"
                        + (member.endpoint().isEmpty() ? "" : " at " + member.endpoint());
            case UNSTARTED -> "has never started. Start it, or run etcdctl member remove " + member.label();
        };
        if (problem.isEmpty()) return;
        String text = member.label() + " " + problem + (member.error().isEmpty() ? "" : ": " + member.error());
        List<String> cure = switch (member.state()) {
            case HEALTHY, HIDDEN, UNCHECKED -> List.of();
            case STALLED, LEADERLESS, UNREACHABLE -> hidden ? List.of() : List.of(Cures.replace(member));
            case UNSTARTED -> List.of("etcdctl member remove " + member.label());
        };
        if (!cure.isEmpty() && status.healthyVoters() > 0 && member.state() == State.UNREACHABLE) {
            text = text.replace("; " + RpcFailure.NOBODY_LISTENS, "")
                    + ". Start it, and read its log. Replace it only if it is lost";
        }
        ClusterHealth verdict = member.state() == State.HIDDEN ? ClusterHealth.HEALTHY : ClusterHealth.DEGRADED;
        // Without a quorum, the membership cannot change.
        findings.add(new HealthFinding(verdict, "member", text, status.healthyVoters() > 0 ? cure : List.of()));
    }

    private void lagAndQuota(MemberStatus member) {
        long lag = status.lag(member).orElse(0);
        if (lag > LAG_ENTRIES_MAX)
            add(ClusterHealth.DEGRADED, "lag", member.label() + " is " + lag + " entries behind");
        MemberReport sample = member.sample();
        if (sample == null || !lacksQuota(sample)) return;
        findings.add(new HealthFinding(
                ClusterHealth.DEGRADED,
                "quota",
                member.label() + " has used " + sample.quotaPercent()
                        + "% of its quota. Compact and defragment, or raise --quota-backend-bytes",
                Cures.reclaim(status)));
    }

    static boolean lacksQuota(MemberReport sample) {
        return sample.quotaPercent() >= QUOTA_PERCENT_FULL;
    }

    static boolean lacksMemory(MemberStatus member) {
        return (member.sample() != null && member.sample().memoryFull())
                || (member.vitals() != null && member.vitals().indexPercent() >= INDEX_PERCENT_FULL);
    }

    private void index(MemberStatus member) {
        if (!lacksMemory(member)) return;
        boolean full = member.sample() != null && member.sample().memoryFull();
        long percent = member.vitals() == null ? 0 : member.vitals().indexPercent();
        String problem = full
                ? " refuses puts and new leases, since its memory is full"
                : " has used " + percent + "% of its memory for keys and leases, and puts stop at 88%";
        findings.add(new HealthFinding(
                full ? ClusterHealth.CRITICAL : ClusterHealth.DEGRADED,
                "index",
                member.label() + problem + ". Compact, delete keys, revoke leases, or raise the members' memory limit",
                Cures.reclaim(status).getFirst()));
    }

    private void volume(MemberStatus member) {
        MemberMetrics.Volume volume = member.volume();
        if (volume == null || volume.freeBytes() >= Math.min(volume.sizeBytes() / 10, VOLUME_BYTES_LOW)) return;
        add(
                ClusterHealth.DEGRADED,
                "volume",
                member.label() + " has " + HumanBytes.format(volume.freeBytes()) + " left on a volume of "
                        + HumanBytes.format(volume.sizeBytes())
                        + ", and exits when that is full. Enlarge the volume, or look for old data on it",
                "binnacle leftovers --data-dir=DIRECTORY");
    }

    private void pages(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        MemberReport sample = member.sample();
        if (vitals == null || sample == null || vitals.damaged()) return;
        long left = vitals.pages().unsummedBytes();
        if (vitals.pages().damaged()) {
            add(
                    ClusterHealth.CRITICAL,
                    "damage",
                    member.label() + " has a damaged page, and fails the requests that need it. Its log names the"
                            + " keys. It will not start again: read out what your last backup lacks, then restore");
        } else if (left > 0) {
            add(
                    ClusterHealth.HEALTHY,
                    "checksums",
                    member.label() + " is adding checksums to its database: "
                            + (100 - Math.ceilDiv(100 * left, Math.max(left, sample.inUseBytes()))) + "% done, "
                            + HumanBytes.format(left) + " to go");
        }
    }

    /** A cluster of one has no peer that could admit a pod after a lost volume, so it lacks nothing. */
    private void joins() {
        boolean needRoot = status.withoutStandbys().stream()
                .anyMatch(each -> each.vitals() != null && each.vitals().joinsNeedRoot());
        if (!needRoot || status.withoutStandbys().size() == 1) return;
        add(
                ClusterHealth.DEGRADED,
                "joins",
                "clients must authenticate and peers do not, so a pod that loses its volume stays out until root adds"
                        + " it. Turn on TLS for peers together with a scale to 1, and then scale up");
    }

    /** Reports the prefixes under which a member refuses new keys. No alarm shows these refusals. */
    private void refusedPrefixes() {
        Set<String> named = new HashSet<>();
        for (MemberStatus member : status.withoutStandbys()) {
            if (member.sample() == null) continue;
            for (Space.Prefix prefix : member.sample().space().prefixes()) {
                if (!prefix.refused() || !named.add(prefix.name())) continue;
                List<String> cure = new ArrayList<>(List.of(Cures.list(prefix)));
                if (prefix.limitBytes() == 0) cure.addAll(Cures.reclaim(status));
                findings.add(new HealthFinding(
                        ClusterHealth.DEGRADED,
                        "prefix",
                        member.label() + " refuses new keys under the prefix \"" + prefix.name()
                                + "\", which holds about " + HumanBytes.format(prefix.bytes())
                                + ". Stop what writes there, and delete what is not needed",
                        cure));
            }
        }
    }

    private void certificate(Certificate certificate) {
        String problem = switch (certificate.age(status.time())) {
            case VALID -> "";
            case EARLY -> "is not valid before " + certificate.notBefore() + ". Check the clocks";
            case EXPIRING -> "expires at " + certificate.notAfter() + ". Renew it";
            case EXPIRED -> "expired at " + certificate.notAfter() + ". Renew it";
        };
        if (problem.isEmpty()) return;
        add(
                ClusterHealth.DEGRADED,
                "certificate",
                "certificate " + certificate.subject() + " (" + String.join(", ", certificate.holders()) + ") "
                        + problem);
    }

    private void add(ClusterHealth verdict, String check, String text, String... cure) {
        findings.add(new HealthFinding(verdict, check, text, cure));
    }
}
