package io.binnacle.base.status;

import io.binnacle.base.status.ClusterStatus.Alarm;
import io.binnacle.base.status.MemberStatus.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The rules that turn a {@link ClusterStatus} into findings. */
final class Diagnosis {
    /** A member whose own commits are this far ahead of it rejects writes. */
    private static final long LAG_ENTRIES_MAX = 5_000;
    /** As in the alert {@code EtcdQuotaLow}. */
    private static final long QUOTA_PERCENT_FULL = 90;

    private final ClusterStatus status;
    private final List<Finding> findings = new ArrayList<>();

    private Diagnosis(ClusterStatus status) {
        this.status = status;
    }

    /** The findings, worst first. */
    static List<Finding> of(ClusterStatus status) {
        Diagnosis diagnosis = new Diagnosis(status);
        diagnosis.quorum();
        diagnosis.leaders();
        status.alarms().forEach(diagnosis::alarm);
        diagnosis.findings.addAll(status.gaps());
        status.members().forEach(diagnosis::state);
        status.members().forEach(diagnosis::figures);
        status.certificates().forEach(diagnosis::certificate);
        return diagnosis.findings.stream()
                .sorted(Comparator.comparing(Finding::verdict).reversed())
                .toList();
    }

    private void quorum() {
        if (status.healthyVoters() > 0) return;
        if (!any(State.UNCHECKED) && (any(State.LEADERLESS) || any(State.STALLED))) {
            add(
                    Verdict.CRITICAL,
                    "no quorum: no member that answers can commit a write. Bring back a majority of the voters");
        } else {
            add(Verdict.UNKNOWN, "no voter could be checked");
        }
    }

    private boolean any(State state) {
        return status.members().stream().anyMatch(member -> member.state() == state);
    }

    /** A member that lost its data can found a second cluster with the ids of the first. */
    private void leaders() {
        List<String> leaders = status.members().stream()
                .filter(member -> member.state() == State.HEALTHY
                        && member.sample() != null
                        && member.sample().leader() == member.id())
                .map(MemberStatus::label)
                .toList();
        if (leaders.size() < 2) return;
        add(
                Verdict.CRITICAL,
                String.join(" and ", leaders) + " each lead and commit writes. If that lasts, the cluster has split:"
                        + " stop the member that has lost its data");
    }

    private void alarm(Alarm alarm) {
        String cure = switch (alarm.type()) {
            case "NOSPACE" -> ": writes are refused. Delete keys, compact, defragment, then run etcdctl alarm disarm";
            case "CORRUPT" ->
                ": writes are refused. Compare etcdctl endpoint hashkv --cluster, and replace the member"
                        + " that differs";
            default -> "";
        };
        String where = alarm.memberId() == 0 ? "" : " on " + status.label(alarm.memberId());
        add(cure.isEmpty() ? Verdict.DEGRADED : Verdict.CRITICAL, "alarm " + alarm.type() + where + cure);
    }

    private void state(MemberStatus member) {
        String problem = switch (member.state()) {
            case HEALTHY -> "";
            case UNCHECKED -> "could not be checked";
            case STALLED -> "has a leader, but committed nothing in time";
            case LEADERLESS -> "has no leader";
            case UNREACHABLE -> "does not answer" + (member.endpoint().isEmpty() ? "" : " at " + member.endpoint());
            case UNSTARTED -> "has never started. Start it, or run etcdctl member remove " + member.label();
        };
        if (problem.isEmpty()) return;
        add(Verdict.DEGRADED, member.label() + " " + problem + (member.error().isEmpty() ? "" : ": " + member.error()));
    }

    private void figures(MemberStatus member) {
        long lag = status.lag(member).orElse(0);
        if (lag > LAG_ENTRIES_MAX) add(Verdict.DEGRADED, member.label() + " is " + lag + " entries behind");
        Sample sample = member.sample();
        if (sample == null || sample.quotaPercent() < QUOTA_PERCENT_FULL) return;
        add(
                Verdict.DEGRADED,
                member.label() + " has used " + sample.quotaPercent()
                        + "% of its quota. Compact and defragment, or raise --quota-backend-bytes");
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
                Verdict.DEGRADED,
                "certificate " + certificate.subject() + " (" + String.join(", ", certificate.holders()) + ") "
                        + problem);
    }

    private void add(Verdict verdict, String text) {
        findings.add(new Finding(verdict, text));
    }
}
