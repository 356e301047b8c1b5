package io.binnacle.cli.status;

import static io.binnacle.base.text.ReportText.printable;

import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.QuotaTrend;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A checkup for people: one sentence, the findings with their cures, and a line for each thing that was checked. */
final class DoctorText {
    private static final int PREFIXES_MAX = 5;

    private final Checkup checkup;
    private final ClusterStatus status;
    private final StringBuilder text = new StringBuilder();

    private DoctorText(Checkup checkup) {
        this.checkup = checkup;
        this.status = checkup.status();
    }

    static String of(Checkup checkup, List<HealthFinding> findings) {
        DoctorText report = new DoctorText(checkup);
        report.text
                .append(StatusText.summary(checkup.status(), checkup.verdict()))
                .append('\n');
        report.findings(findings);
        checkup.fullest().map(MemberStatus::sample).ifPresent(report::figures);
        return report.text.toString();
    }

    private void findings(List<HealthFinding> findings) {
        Set<String> given = new HashSet<>();
        for (HealthFinding finding : findings) {
            String word = finding.verdict() == ClusterHealth.HEALTHY ? "note" : ReportText.of(finding.verdict());
            text.append("\n" + word + ": " + printable(finding.text()) + "\n");
            if (given.containsAll(finding.cure())) continue; // one cure often serves several findings
            for (String command : finding.cure()) {
                // A command with control characters is commented out, since escaping them changes its meaning.
                text.append("    " + (printable(command).equals(command) ? command : "# " + printable(command)) + "\n");
            }
            given.addAll(finding.cure());
        }
    }

    private void figures(MemberReport fullest) {
        text.append('\n');
        line(
                "space",
                List.of(StatusText.space(fullest)
                        + checkup.trend().map(DoctorText::trend).orElse("")));
        line(
                "largest",
                checkup.prefixes().stream()
                        .limit(PREFIXES_MAX)
                        .map(each -> (each.name().isEmpty() ? "other keys" : each.name()) + " "
                                + HumanBytes.format(each.bytes()))
                        .toList());
        List<String> syncs = new ArrayList<>();
        List<String> lags = new ArrayList<>();
        Set<String> versions = new TreeSet<>();
        for (MemberStatus member : status.members()) {
            checkup.syncSeconds(member)
                    .ifPresent(seconds ->
                            syncs.add(String.format(Locale.ROOT, "%s %.1f ms", member.label(), seconds * 1000)));
            status.lag(member).ifPresent(entries -> lags.add(member.label() + " " + entries));
            if (member.sample() != null) versions.add(member.sample().build());
        }
        line("memory", status.members().stream().flatMap(DoctorText::memory).toList());
        line("log syncs", syncs);
        line("lag", lags);
        if (checkup.hashes() != null) line("hashes", List.of(checkup.hashes().text()));
        line("versions", List.copyOf(versions));
        line(
                "certificates",
                status.certificates().stream()
                        .limit(1)
                        .map(first -> "the first to expire is " + first.subject() + ", at " + first.notAfter())
                        .toList());
        line("backup", List.of(backup()));
    }

    /** Only Binnacle has a limit for its keys and leases. */
    private static Stream<String> memory(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        MemberReport sample = member.sample();
        if (vitals == null || sample == null || vitals.residentBytes() == 0) return Stream.empty();
        boolean limited = sample.server() == MemberReport.Server.BINNACLE;
        return Stream.of(member.label() + " " + HumanBytes.format(vitals.residentBytes())
                + (limited ? " (index " + vitals.indexPercent() + "% full)" : ""));
    }

    private static String trend(QuotaTrend trend) {
        String rate =
                trend.bytesPerHour() <= 0 ? "no growth" : HumanBytes.format(trend.bytesPerHour()) + " more an hour";
        return ", " + rate + " in the last " + ReportText.of(trend.measured());
    }

    private String backup() {
        BackupStatus backup = checkup.backup();
        if (backup == null) return "not checked; give --backup-metrics";
        return backup.age() == null ? "unknown" : ReportText.of(backup.age()) + " old";
    }

    private void line(String name, List<String> parts) {
        if (!parts.isEmpty()) text.append("%-14s%s\n".formatted(name, printable(String.join(", ", parts))));
    }
}
