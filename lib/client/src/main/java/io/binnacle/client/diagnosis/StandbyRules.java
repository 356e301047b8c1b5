package io.binnacle.client.diagnosis;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.base.Check;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What is said about standbys. One changes the cluster's verdict if its data is wrong, or it holds up etcd. */
record StandbyRules(ClusterStatus status) {
    /** A new log starts with two files of 64 MB. */
    private static final long NEW_LOG_BYTES = 128_000_000;

    /** A note for each, and further findings where it does harm or could not take over. */
    List<HealthFinding> findings() {
        List<HealthFinding> all = new ArrayList<>();
        for (MemberStatus member : status.members()) {
            boolean standby = member.role() == MemberStatus.Role.STANDBY;
            // A new standby publishes its name only once it has the database.
            if (standby || (member.learner() && member.name().isEmpty())) {
                status.senders(member).stream()
                        .filter(StandbyRules::isHeld)
                        .forEach(sender -> all.add(transfer(sender, member)));
            }
            if (!standby) continue;
            all.add(note(member));
            for (String obstacle : obstacles(member)) {
                all.add(new HealthFinding(
                        ClusterHealth.HEALTHY,
                        "standby",
                        "standby " + member.label() + " is not ready for a take-over: " + obstacle));
            }
        }
        return all;
    }

    /** etcd keeps a read open for as long as it sends. Binnacle gives up a transfer that harms it. */
    private static boolean isHeld(MemberStatus sender) {
        return sender.sample() == null || sender.sample().server() != MemberReport.Server.BINNACLE;
    }

    private static HealthFinding transfer(MemberStatus sender, MemberStatus standby) {
        String removal = "binnacle member remove-standby " + forShell(standby.label());
        return new HealthFinding(
                ClusterHealth.DEGRADED,
                "transfer",
                sender.label() + " is sending its database to the "
                        + (standby.name().isEmpty() ? "new learner " : "standby ") + standby.label()
                        + (standby.state() == MemberStatus.State.UNREACHABLE ? ", which does not answer" : "")
                        + ". Until that ends, its file grows with each write, and a defragmentation would stop it. If"
                        + " this lasts, end it with " + removal,
                removal);
    }

    /** What would make its take-over fail, or refuse writes that the voters take. */
    private List<String> obstacles(MemberStatus standby) {
        MemberReport own = standby.sample();
        List<String> all = new ArrayList<>();
        if (own == null) return all;
        long quota = status.quotaBytes();
        if (own.quotaBytes() != 0 && own.quotaBytes() < quota) {
            all.add("its quota of " + HumanBytes.format(own.quotaBytes()) + " is below the voters', and "
                    + own.quotaPercent() + "% of it is in use. Restart it with --quota-backend-bytes=" + quota);
        } else if (Diagnosis.lacksQuota(own)) {
            all.add("it has used " + own.quotaPercent() + "% of its quota. Raise its --quota-backend-bytes");
        }
        if (Diagnosis.lacksMemory(standby)) {
            all.add("its memory for keys and leases is nearly full. Raise its memory limit");
        }
        // binnacle recover copies the file, and then writes a new one with the pages in use
        long neededBytes = own.fileBytes() + own.inUseBytes() + NEW_LOG_BYTES;
        MemberMetrics.Volume volume = standby.volume();
        if (volume != null && volume.freeBytes() < neededBytes) {
            all.add("binnacle recover needs about " + HumanBytes.format(neededBytes) + " on its volume, which has "
                    + HumanBytes.format(volume.freeBytes()) + " left. Enlarge the volume");
        }
        for (String flag : standby.standby() == null
                ? List.<String>of()
                : standby.standby().lowLimits()) {
            all.add("the voters have taken a request that its " + flag + " would refuse. Give it their value");
        }
        return all;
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
            text = lag(own) + ". " + transferFailure(own) + hashes(member, own.hashes()) + members(own);
        }
        ClusterHealth verdict = differs(member) ? ClusterHealth.DEGRADED : ClusterHealth.HEALTHY;
        return new HealthFinding(verdict, "standby", "standby " + member.label() + " " + text);
    }

    private static boolean differs(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        return (member.standby() != null && member.standby().hashes().differingRevision() != 0)
                || (vitals != null && (vitals.hashMismatch() || vitals.outvoted() || vitals.damaged()));
    }

    private static String lag(StandbyStatus own) {
        Duration lag = own.lag();
        if (lag == null) return "has not caught up yet";
        return own.follows()
                ? String.format(Locale.ROOT, "is at most %.1f s behind", Math.ceilDiv(lag.toMillis() + 1, 100) / 10.0)
                : "was last current " + ReportText.of(lag) + " ago";
    }

    private static String transferFailure(StandbyStatus own) {
        return own.transferFailure().isEmpty()
                ? ""
                : "It could not store the leader's database (" + own.transferFailure()
                        + "), and tries again within ten minutes. ";
    }

    private static String hashes(MemberStatus member, StandbyStatus.Hashes hashes) {
        if (differs(member)) return "Its keys DIFFER from a voter's: read its log, and do not rely on it";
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
                        + obstacles(heir).stream()
                                .map(each -> ". First mend this: " + each)
                                .collect(Collectors.joining())
                        + ". A voter that still runs goes on serving its clients, and exits for good once it reaches"
                        + " the standby",
                "binnacle recover --data-dir=" + forShell(own.dataDir())
                        + (own.walDir().isEmpty() ? "" : " --wal-dir=" + forShell(own.walDir())) + " --lost="
                        + forShell(lost));
    }
}
