package io.binnacle.cli.status;

import static io.binnacle.base.text.ReportText.printable;

import io.binnacle.api.status.Certificate;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.command.TextTable;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A status for people: one sentence, the members, the certificates, what they did, and what is wrong. */
final class StatusText {
    private static final int ACTIONS_MAX = 10;
    /** The checks whose findings say nothing of the cluster's health. */
    private static final Set<String> NOTES = Set.of("standby", "version", "checksums");

    private StatusText() {}

    static String of(ClusterStatus status) {
        StringBuilder text = new StringBuilder(summary(status, status.verdict())).append('\n');
        if (!status.members().isEmpty()) text.append(members(status));
        if (!status.certificates().isEmpty()) text.append(certificates(status));
        text.append(actions(status));
        for (HealthFinding finding : status.findings()) {
            boolean note = finding.verdict() == ClusterHealth.HEALTHY && NOTES.contains(finding.check());
            String label = note ? "" : ReportText.of(finding.verdict()) + ": ";
            text.append(label + printable(finding.text()) + "\n");
        }
        return text.toString();
    }

    static String summary(ClusterStatus status, ClusterHealth judged) {
        String verdict = "The cluster "
                + switch (judged) {
                    case HEALTHY, DEGRADED, CRITICAL -> "is " + ReportText.of(judged);
                    case UNKNOWN -> "could not be judged";
                };
        if (!status.complete()) return verdict + ".";
        int tolerance = status.tolerance().orElseThrow();
        String spare =
                status.healthyVoters() == 0 ? "" : ", and " + (tolerance == 0 ? "none" : tolerance) + " may fail";
        return verdict + ". Voters serving: " + status.healthyVoters() + " of " + status.voters() + spare + ".";
    }

    private static String members(ClusterStatus status) {
        TextTable table = new TextTable("member", "endpoint", "role", "state", "server", "lag", "space", "disk free");
        for (MemberStatus member : status.members()) {
            MemberReport sample = member.sample();
            MemberMetrics.Volume volume = member.volume();
            table.row(
                    printable(member.label()),
                    printable(member.endpoint()),
                    member.learner()
                            ? ReportText.of(member.role())
                            : member.id() == status.leader() ? "leader" : "voter",
                    ReportText.of(member.state()),
                    sample == null ? "" : printable(sample.program()),
                    sample == null ? "" : Long.toString(status.lag(member).orElseThrow()),
                    sample == null ? "" : space(sample),
                    volume == null ? "" : HumanBytes.format(volume.freeBytes()));
        }
        return table.text();
    }

    static String space(MemberReport sample) {
        String charged = HumanBytes.format(sample.chargedBytes());
        if (sample.quotaBytes() == 0) return charged;
        return charged + " of " + HumanBytes.format(sample.quotaBytes()) + " (" + sample.quotaPercent() + "%)";
    }

    private static String certificates(ClusterStatus status) {
        TextTable table = new TextTable("certificate", "held by", "expires", "days left");
        for (Certificate each : status.certificates()) {
            Duration left = Duration.between(status.time(), each.notAfter());
            table.row(
                    printable(each.subject()),
                    each.holders().stream().map(ReportText::printable).collect(Collectors.joining("\n")),
                    each.notAfter().toString(),
                    left.isNegative() ? "expired" : Long.toString(left.toDays()));
        }
        return table.text();
    }

    /** The last actions of all autopilots, oldest first; empty if there were none. */
    private static String actions(ClusterStatus status) {
        List<ClusterStatus.Action> all = status.actions();
        if (all.isEmpty()) return "";
        TextTable table = new TextTable("time", "member", "action", "reason");
        for (ClusterStatus.Action each : all.subList(Math.max(0, all.size() - ACTIONS_MAX), all.size())) {
            String time = each.time().truncatedTo(ChronoUnit.SECONDS).toString();
            table.row(time, printable(each.member()), printable(each.action()), printable(each.reason()));
        }
        return table.text();
    }
}
