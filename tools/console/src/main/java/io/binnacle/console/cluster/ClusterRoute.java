package io.binnacle.console.cluster;

import io.binnacle.api.status.Space;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.cli.status.PastedFlags;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.QuotaTrend;
import io.binnacle.client.status.StatusJson;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.Contract.LastBackup;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.restore.DatabaseFacts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Is the cluster well: {@code binnacle doctor}'s checkup, and one sentence on it. */
public record ClusterRoute(Source source, ClusterMonitor monitor, PastedFlags pasted) {
    private static final int ACTIONS_MAX = 50;

    public Contract.Cluster answer(Query query) throws IOException {
        Backups backups = source.backups();
        Backups.Holdings holdings = backups == null ? null : backups.holdings();
        DatabaseFacts file = source.facts();
        LastBackup last = backups == null ? null : lastBackup(holdings);
        if (file != null) return snapshot(file, source.hash(), last);
        ClusterMonitor.Statuses statuses = monitor.statuses();
        BackupStatus backup = backups == null || holdings == null ? null : backup(backups, holdings);
        return cluster(
                new Checkup(statuses.latest(), statuses.earlier(), prefixes(statuses.latest()), backup, null), last);
    }

    private static LastBackup lastBackup(Backups.@Nullable Holdings holdings) {
        Timeline timeline = holdings == null ? null : holdings.timeline();
        return new LastBackup(
                timeline == null ? null : timeline.last(),
                timeline == null ? null : timeline.lastSign(),
                holdings == null || holdings.fault().isEmpty() ? null : holdings.fault());
    }

    private static BackupStatus backup(Backups backups, Backups.Holdings holdings) {
        Timeline timeline = holdings.timeline();
        Duration age = timeline == null ? null : Duration.between(timeline.lastSign(), Instant.now());
        return new BackupStatus(backups.location(), age, holdings.fault());
    }

    private static List<Space.Prefix> prefixes(ClusterStatus status) {
        return status.samples()
                .map(sample -> sample.space().prefixes())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static Contract.Cluster snapshot(DatabaseFacts file, SnapshotHash hash, @Nullable LastBackup backup) {
        String sentence = "This is a file that ends at revision " + file.revision() + ". No member is running. ";
        ClusterHealth verdict = switch (hash) {
            case RIGHT -> ClusterHealth.HEALTHY;
            case ABSENT -> ClusterHealth.UNKNOWN;
            case WRONG -> ClusterHealth.CRITICAL;
        };
        var facts = new Contract.SnapshotFile(file.sizeBytes(), file.revision(), Math.max(0, file.compactRevision()));
        return new Contract.Cluster(
                verdict,
                (hash == SnapshotHash.WRONG ? "" : sentence) + hash.sentence(),
                null,
                facts,
                List.of(),
                null,
                Map.of(),
                List.of(),
                List.of(),
                backup);
    }

    private Contract.Cluster cluster(Checkup checkup, @Nullable LastBackup backup) {
        ClusterStatus status = checkup.status();
        Map<String, Double> syncMillis = new LinkedHashMap<>();
        for (MemberStatus member : status.members()) {
            checkup.syncSeconds(member)
                    .ifPresent(seconds -> syncMillis.put(Long.toHexString(member.id()), 1e3 * seconds));
        }
        return new Contract.Cluster(
                checkup.verdict(),
                sentence(checkup),
                StatusJson.of(status, pasted.inCures(status.findings())),
                null,
                pasted.inCures(checkup.findings()).stream()
                        .map(finding -> new Contract.Finding(finding.verdict(), finding.text(), finding.cure()))
                        .toList(),
                space(checkup),
                syncMillis,
                status.actions().reversed().stream().limit(ACTIONS_MAX).toList(),
                monitor.events(),
                backup);
    }

    private static String sentence(Checkup checkup) {
        ClusterStatus status = checkup.status();
        int spare = status.tolerance().orElse(0);
        String tolerance = spare == 0
                ? "but cannot lose a member"
                : spare == 1 ? "and can lose one member" : "and can lose " + spare + " members";
        return switch (checkup.verdict()) {
            case HEALTHY ->
                status.voters() == 1 ? "The member is healthy." : "The cluster is healthy, " + tolerance + ".";
            case DEGRADED -> "The cluster serves, but needs attention: " + worst(checkup);
            case UNKNOWN -> "The console cannot tell whether the cluster serves: " + worst(checkup);
            case CRITICAL -> "The cluster is in trouble: " + worst(checkup);
        };
    }

    /** The first sentence of the worst finding. */
    private static String worst(Checkup checkup) {
        return checkup.findings().getFirst().text().split("\\. ", 2)[0] + ".";
    }

    private static Contract.@Nullable Space space(Checkup checkup) {
        MemberReport fullest = checkup.fullest().map(MemberStatus::sample).orElse(null);
        if (fullest == null) return null;
        Optional<QuotaTrend> trend = checkup.trend();
        return new Contract.Space(
                fullest.chargedBytes(),
                fullest.quotaBytes() == 0 ? null : fullest.quotaBytes(),
                trend.map(QuotaTrend::bytesPerHour).orElse(null),
                trend.map(QuotaTrend::untilFull)
                        .map(checkup.status().time()::plus)
                        .orElse(null));
    }
}
