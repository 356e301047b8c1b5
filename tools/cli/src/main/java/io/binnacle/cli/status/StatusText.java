package io.binnacle.cli.status;

import io.binnacle.base.command.GoQuote;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.TextTable;
import io.binnacle.base.status.Certificate;
import io.binnacle.base.status.ClusterStatus;
import io.binnacle.base.status.Finding;
import io.binnacle.base.status.MemberStatus;
import io.binnacle.base.status.Sample;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;

/** A status for people: one sentence, the members, the certificates, and what is wrong. */
final class StatusText {
    private StatusText() {}

    static String of(ClusterStatus status) {
        StringBuilder text = new StringBuilder(summary(status)).append('\n');
        if (!status.members().isEmpty()) text.append(members(status));
        if (!status.certificates().isEmpty()) text.append(certificates(status));
        for (Finding finding : status.findings()) {
            text.append(word(finding.verdict()) + ": " + printable(finding.text()) + "\n");
        }
        return text.toString();
    }

    /** How both formats spell a verdict, a state and the like. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String summary(ClusterStatus status) {
        String verdict = "The cluster "
                + switch (status.verdict()) {
                    case HEALTHY, DEGRADED, CRITICAL -> "is " + word(status.verdict());
                    case UNKNOWN -> "could not be judged";
                };
        if (!status.complete()) return verdict + ".";
        int tolerance = status.tolerance().orElseThrow();
        String spare =
                status.healthyVoters() == 0 ? "" : ", and " + (tolerance == 0 ? "none" : tolerance) + " may fail";
        return verdict + ". Voters serving: " + status.healthyVoters() + " of " + status.voters() + spare + ".";
    }

    private static String members(ClusterStatus status) {
        TextTable table = new TextTable("member", "endpoint", "role", "state", "server", "lag", "space");
        for (MemberStatus member : status.members()) {
            Sample sample = member.sample();
            table.row(
                    printable(member.label()),
                    printable(member.endpoint()),
                    member.learner() ? "learner" : member.id() == status.leader() ? "leader" : "voter",
                    word(member.state()),
                    sample == null ? "" : printable(server(sample)),
                    sample == null ? "" : Long.toString(status.lag(member).orElseThrow()),
                    sample == null ? "" : space(sample));
        }
        return table.text();
    }

    private static String server(Sample sample) {
        return switch (sample.server()) {
            case BINNACLE -> "Binnacle " + sample.version();
            case ETCD -> "etcd " + sample.version();
            case UNKNOWN -> sample.version();
        };
    }

    private static String space(Sample sample) {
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
                    each.holders().stream().map(StatusText::printable).collect(Collectors.joining("\n")),
                    each.notAfter().toString(),
                    left.isNegative() ? "expired" : Long.toString(left.toDays()));
        }
        return table.text();
    }

    /** Names come from the cluster, and must not steer the terminal. */
    private static String printable(String text) {
        return text.chars().anyMatch(Character::isISOControl) ? GoQuote.quote(text) : text;
    }
}
