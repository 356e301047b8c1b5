package io.binnacle.client.diagnosis;

import static io.binnacle.client.diagnosis.ClusterHealth.DEGRADED;

import io.binnacle.api.status.Space;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The rules that a {@link Checkup} adds to those of its status: what is about to go wrong, and why. */
final class Prognosis {
    private static final ClusterHealth NOTE = ClusterHealth.HEALTHY;
    /** The sync latency that etcd's manual recommends staying under. */
    private static final double SYNC_SECONDS_GOOD = 0.01;
    /** A sync that takes the default heartbeat interval degrades the cluster. */
    private static final double SYNC_SECONDS_BAD = 0.1;
    /** How many times faster another disk must be for the leadership to move there. */
    private static final int FASTER = 3;

    private static final Duration FULL_SOON = Duration.ofDays(1);
    private static final Duration FULL_IN_SIGHT = Duration.ofDays(7);
    private static final long WASTE_BYTES_MIN = 100_000_000;
    private static final long DESCRIPTORS_PERCENT_FULL = 90;
    /** As in the alert {@code EtcdBackupStale}. */
    private static final Duration BACKUP_AGE_MAX = Duration.ofMinutes(10);
    /** These can lose applied entries in a crash. */
    private static final Set<String> UNSAFE_VERSIONS = Set.of("3.5.0", "3.5.1", "3.5.2");

    private final Checkup checkup;
    private final ClusterStatus status;
    private final List<HealthFinding> findings = new ArrayList<>();

    private Prognosis(Checkup checkup) {
        this.checkup = checkup;
        this.status = checkup.status();
    }

    static List<HealthFinding> of(Checkup checkup) {
        Prognosis prognosis = new Prognosis(checkup);
        if (checkup.hashes() != null) prognosis.hashes(checkup.hashes());
        prognosis.tolerance();
        checkup.trend().ifPresent(prognosis::trend);
        checkup.fullest().map(MemberStatus::sample).ifPresent(prognosis::contents);
        for (MemberStatus member : checkup.status().withoutStandbys()) {
            prognosis.learner(member);
            checkup.syncSeconds(member).ifPresent(seconds -> prognosis.disk(member, seconds));
            if (member.vitals() != null) prognosis.vitals(member, member.vitals());
            if (member.sample() != null) prognosis.fragmentation(member, member.sample());
        }
        checkup.status().members().forEach(prognosis::audit);
        prognosis.versions();
        if (checkup.backup() != null) prognosis.backup(checkup.backup());
        return prognosis.findings;
    }

    private void hashes(HashCheck hashes) {
        if (!hashes.differs()) return;
        List<String> cure = status.members().stream()
                .filter(each -> hashes.outvoted().contains(each.label()))
                .map(Cures::replace)
                .toList();
        String advice = cure.isEmpty()
                ? ". Start any voter that is down, and look again. If that decides nothing, restore a backup"
                : ". Unless its log says that it repairs itself, stop and replace each member that differs";
        findings.add(new HealthFinding(ClusterHealth.CRITICAL, "hashes", hashes.text() + advice, cure));
    }

    private void tolerance() {
        if (status.healthyVoters() == 0 || !status.complete()) return;
        int voters = status.voters();
        String add = "binnacle member replace NEW_NAME --peer-urls=URL";
        if (status.healthyVoters() < voters) {
            if (status.tolerance().orElseThrow() > 0) return;
            add(DEGRADED, "tolerance", "one more failure can cost the quorum. Restart no healthy voter for now");
        } else if (voters < 3) {
            add(NOTE, "tolerance", "no voter may fail: it takes three to outlive one. Add members", add);
        } else if (voters % 2 == 0) {
            add(NOTE, "tolerance", voters + " voters outlive no more failures than " + (voters - 1) + ". Add one", add);
        }
    }

    private void audit(MemberStatus member) {
        long dropped = member.vitals() == null ? 0 : member.vitals().auditDrops();
        if (dropped == 0) return;
        add(
                NOTE,
                "audit",
                member.label() + " has dropped " + dropped
                        + " audit records since its start. Check the disk or the reader" + " of its audit log");
    }

    private void learner(MemberStatus member) {
        if (member.role() == MemberStatus.Role.PROMOTED) {
            add(
                    NOTE,
                    "standby",
                    member.label()
                            + " was a standby, and votes now. Once no older etcd has to join, remove BINNACLE_ROLE"
                            + " from its settings, which lets the cluster's version rise");
        }
        if (!member.learner() || member.state() != State.HEALTHY || !status.isCaughtUp(member)) return;
        add(
                status.voters() == 2 ? DEGRADED : NOTE, // with a third voter, the cluster would tolerate a failure
                "learner",
                member.label() + " has caught up, but is a learner. Promote it, unless it is meant to stay one",
                "etcdctl member promote " + Long.toHexString(member.id()));
    }

    private void trend(QuotaTrend trend) {
        Duration left = trend.untilFull();
        if (left == null || left.isZero() || left.compareTo(FULL_IN_SIGHT) > 0) return;
        findings.add(new HealthFinding(
                left.compareTo(FULL_SOON) < 0 ? DEGRADED : NOTE,
                "trend",
                "at the rate of the last " + ReportText.of(trend.measured()) + ", the quota is full in "
                        + ReportText.of(left) + ". Stop what writes, compact, or raise --quota-backend-bytes",
                Cures.reclaim(status)));
    }

    /** Once half of the quota is used, reports whether one prefix or the history takes most of it. */
    private void contents(MemberReport fullest) {
        boolean tight = fullest.quotaPercent() >= 50;
        ClusterHealth verdict = Diagnosis.lacksQuota(fullest) ? DEGRADED : NOTE;
        long listedBytes = 0;
        for (Space.Prefix prefix : checkup.prefixes()) {
            listedBytes += prefix.bytes();
            if (prefix.refused() || !tight || prefix.bytes() < fullest.inUseBytes() / 2) continue;
            add(
                    verdict,
                    "prefix",
                    "the prefix \"" + prefix.name() + "\" holds about " + HumanBytes.format(prefix.bytes()) + " in "
                            + prefix.keys() + " keys. Stop what writes there, and delete what is not needed",
                    Cures.list(prefix));
        }
        long liveBytes = fullest.space().liveBytes() > 0 ? fullest.space().liveBytes() : listedBytes;
        boolean mostlyHistory = liveBytes > 0 && liveBytes < fullest.inUseBytes() / 4;
        if (!mostlyHistory || fullest.quotaBytes() == 0 || fullest.inUseBytes() < fullest.quotaBytes() / 2) return;
        findings.add(new HealthFinding(
                verdict,
                "history",
                "most of the " + HumanBytes.format(fullest.inUseBytes()) + " in use is history: the keys take about "
                        + HumanBytes.format(liveBytes) + ". Compact, and set --auto-compaction-retention",
                Cures.reclaim(status)));
    }

    private void fragmentation(MemberStatus member, MemberReport sample) {
        long freeBytes = sample.fileBytes() - sample.inUseBytes();
        long worthBytes =
                sample.quotaBytes() == 0 ? WASTE_BYTES_MIN : Math.min(WASTE_BYTES_MIN, sample.quotaBytes() / 4);
        if (freeBytes < sample.inUseBytes() || freeBytes < worthBytes) return;
        add(
                NOTE,
                "fragmentation",
                member.label() + " could give back " + HumanBytes.format(freeBytes) + " of its file"
                        + (sample.server() == MemberReport.Server.BINNACLE ? "" : ". etcd stops serving while it does"),
                Cures.at(member, "defrag"));
    }

    private void disk(MemberStatus member, double seconds) {
        if (seconds < SYNC_SECONDS_GOOD) return;
        ClusterHealth verdict = seconds < SYNC_SECONDS_BAD ? NOTE : DEGRADED;
        String text = member.label() + " takes " + Math.round(seconds * 1000) + " ms to sync its log";
        MemberStatus faster = status.withoutStandbys().stream()
                .filter(each -> each.commits() && checkup.syncSeconds(each).orElse(seconds) * FASTER < seconds)
                .min(Comparator.comparingDouble(
                        each -> checkup.syncSeconds(each).orElseThrow()))
                .orElse(null);
        if (member.id() == status.leader() && faster != null) {
            String move = Cures.at(member, "move-leader " + Long.toHexString(faster.id()));
            add(verdict, "disk", text + ", and leads. Let " + faster.label() + " lead", move);
        } else {
            add(verdict, "disk", text + ". Give it a faster disk, or one of its own with --wal-dir");
        }
    }

    private void vitals(MemberStatus member, MemberMetrics vitals) {
        if (vitals.damagedCopyBytes() > 0) {
            add(
                    NOTE,
                    "damage",
                    member.label()
                            + " has repaired itself: check its memory and its disk. It keeps the old database of "
                            + HumanBytes.format(vitals.damagedCopyBytes())
                            + ", with all secrets of that day, until you delete it on its host",
                    "binnacle leftovers --data-dir=DIRECTORY --delete=member/snap/db.damaged");
        }
        if (vitals.descriptorsPercent() >= DESCRIPTORS_PERCENT_FULL) {
            add(
                    DEGRADED,
                    "descriptors",
                    member.label() + " uses " + vitals.descriptorsPercent() + "% of its file descriptors. Find the"
                            + " client that leaks connections, or raise the limit on its host",
                    "prlimit --pid=PID --nofile=NUMBER");
        }
    }

    private void versions() {
        for (MemberStatus member : status.withoutStandbys()) {
            MemberReport sample = member.sample();
            if (sample == null || !UNSAFE_VERSIONS.contains(sample.version())) continue;
            add(
                    DEGRADED,
                    "version",
                    member.label() + " runs etcd " + sample.version() + ", which can lose data in a crash. Upgrade it");
        }
    }

    private void backup(BackupStatus backup) {
        Duration age = backup.age();
        String problem = backup.problem();
        if (problem.isEmpty() && age != null && age.compareTo(BACKUP_AGE_MAX) > 0) {
            problem = "a restore would lose the last " + ReportText.of(age);
        }
        if (problem.isEmpty()) return;
        add(
                DEGRADED,
                "backup",
                "backup (" + backup.source() + "): " + problem
                        + ". Read etcdbrctl's log, and save a snapshot meanwhile",
                "etcdctl snapshot save FILE");
    }

    private void add(ClusterHealth verdict, String check, String text, String... cure) {
        findings.add(new HealthFinding(verdict, check, text, cure));
    }
}
