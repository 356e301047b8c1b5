package io.binnacle.client.diagnosis;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.base.Check;
import io.binnacle.base.text.ReportText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What is said about standbys. Nothing that befalls one changes the cluster's verdict. */
record StandbyRules(ClusterStatus status) {
    /** One note for each. */
    List<HealthFinding> notes() {
        return status.members().stream()
                .filter(member -> member.role() == MemberStatus.Role.STANDBY)
                .map(this::note)
                .toList();
    }

    private HealthFinding note(MemberStatus member) {
        StandbyStatus own = member.standby();
        String text;
        if (member.sample() == null) {
            text = (status.isConnected(member) ? "is connected to the voters, but " : "") + "does not answer at "
                    + member.endpoint();
        } else if (own == null) {
            text = "is " + status.lag(member).orElseThrow() + " entries behind";
        } else {
            text = lag(own) + ". " + hashes(member, own.hashes()) + members(own);
        }
        return new HealthFinding(ClusterHealth.HEALTHY, "standby", "standby " + member.label() + " " + text);
    }

    private static String lag(StandbyStatus own) {
        Duration lag = own.lag();
        if (lag == null) return "has not caught up yet";
        return own.follows()
                ? String.format(Locale.ROOT, "is at most %.1f s behind", Math.ceilDiv(lag.toMillis() + 1, 100) / 10.0)
                : "was last current " + ReportText.of(lag) + " ago";
    }

    private static String hashes(MemberStatus member, StandbyStatus.Hashes hashes) {
        MemberMetrics vitals = member.vitals();
        if (hashes.differingRevision() != 0 || (vitals != null && (vitals.hashMismatch() || vitals.damaged()))) {
            return "Its keys DIFFER from a voter's: read its log, and do not rely on it";
        }
        if (hashes.agreed() == 0) return "Its hashes are compared after two compactions";
        return "Its hashes have agreed with the leader's since " + hashes.since();
    }

    /** Each member judges a new learner by its own limit, so another limit makes another member list. */
    private String members(StandbyStatus own) {
        Set<Long> known = own.members().stream().map(each -> each.getID()).collect(Collectors.toSet());
        boolean same =
                known.equals(status.members().stream().map(MemberStatus::id).collect(Collectors.toSet()));
        return same
                ? ""
                : ". It lists other members. If that lasts, see --max-learners in the manual's page on standbys";
    }

    /** How a standby takes over, if nothing else answers and none of them follows a leader. */
    Optional<HealthFinding> takeover() {
        List<MemberStatus> answering =
                status.members().stream().filter(each -> each.sample() != null).toList();
        if (answering.stream()
                .anyMatch(each -> each.standby() == null || each.standby().follows())) return Optional.empty();
        return answering.stream()
                .min(Comparator.comparingLong(each -> status.lag(each).orElseThrow()))
                .filter(unused -> status.voters() > 0)
                .map(this::takeover);
    }

    private HealthFinding takeover(MemberStatus heir) {
        StandbyStatus own = Check.present(heir.standby());
        String lost = status.withoutStandbys().stream().map(MemberStatus::label).collect(Collectors.joining(","));
        String cost = own.lag() == null
                ? "It is not known to have caught up, so any write may be lost"
                : "Writes after " + status.time().minus(own.lag()).truncatedTo(ChronoUnit.SECONDS) + " may be lost";
        return new HealthFinding(
                ClusterHealth.CRITICAL,
                "quorum",
                "no voter answers. From here, a cut cable looks the same. Only if they are lost for good, stop the"
                        + " standby "
                        + heir.label()
                        + ", run binnacle recover on its host, and start it again. " + cost
                        + ". Voters that still run serve their clients until they are stopped or reach it",
                "binnacle recover --data-dir=" + forShell(own.dataDir())
                        + (own.walDir().isEmpty() ? "" : " --wal-dir=" + forShell(own.walDir())) + " --lost="
                        + forShell(lost));
    }
}
