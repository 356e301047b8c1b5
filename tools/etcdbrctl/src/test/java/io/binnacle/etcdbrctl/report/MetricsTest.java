package io.binnacle.etcdbrctl.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.SharedFolder;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MetricsTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1000));
    private final AtomicLong nanos = new AtomicLong();
    private final BackupMetrics metrics = new BackupMetrics(now::get, nanos::get);

    private static List<String> lines(BackupMetrics metrics) {
        return metrics.page().body().toUtf8().lines().toList();
    }

    private static List<String> typesAndSeries(List<String> page) {
        return page.stream()
                .filter(line -> line.startsWith("etcdbr_") || line.matches("# TYPE (etcdbr|process)_.*"))
                .map(line -> line.startsWith("#") ? line : line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    @Test
    void everyRecordedSeriesIsServedWithItsTypeLabelsAndBuckets() throws IOException {
        List<String> recorded = typesAndSeries(Files.readAllLines(SharedFolder.file("golden/backup/http/metrics.txt")));

        assertThat(recorded).isNotEmpty().isSubsetOf(typesAndSeries(lines(metrics)));
    }

    @Test
    void everySeriesThatAnAlertSelectsIsServed() throws IOException {
        String rules = Files.readString(SharedFolder.repository().resolve("packages/prometheus/etcdbrctl.rules.yaml"));
        List<YamlValue> alerts = YamlValue.parse(rules)
                .get("groups")
                .elements()
                .getFirst()
                .get("rules")
                .elements();
        Pattern selector = Pattern.compile("(\\w+)\\{job=\"etcdbrctl\"(?:, ([^}]+))?}");

        assertThat(alerts)
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(selector.matcher(
                                        alert.get("expr").text())
                                .results()
                                .map(found -> found.group(1)
                                        + (found.group(2) == null ? "[ {].*" : "\\{" + found.group(2) + "} .*")))
                        .isNotEmpty()
                        .allSatisfy(series -> assertThat(lines(metrics)).anyMatch(line -> line.matches(series))));
    }

    @Test
    void everySeriesOfTheDashboardIsServed() throws IOException {
        String dashboard = Files.readString(SharedFolder.repository().resolve("packages/grafana/etcd.json"));

        assertThat(Pattern.compile("etcdbr_\\w+").matcher(dashboard).results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(lines(metrics)).anyMatch(line -> line.matches(name.group() + "[ {].*")));
    }

    @Test
    void theBackupAgesWhileTheWriterIsSilentButNotOnAFollower() {
        metrics.writing(true);
        now.set(Instant.ofEpochSecond(1100));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(100));
        assertThat(lines(metrics)).contains("etcdbr_backup_age_seconds 100");
        metrics.storedUpTo(Instant.ofEpochSecond(1090));
        metrics.storedAtLeastUpTo(Instant.ofEpochSecond(5));
        assertThat(lines(metrics)).contains("etcdbr_backup_age_seconds 10");
        metrics.writing(false);
        assertThat(lines(metrics)).contains("etcdbr_backup_age_seconds 0", "etcdbr_backup_writer 0");
    }

    @Test
    void aClockThatWasAheadDoesNotHideTheAge() {
        metrics.writing(true);
        metrics.storedAtLeastUpTo(Instant.ofEpochSecond(9000));
        now.set(Instant.ofEpochSecond(8200));
        metrics.storedUpTo(now.get());
        now.set(Instant.ofEpochSecond(1700));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(700));
        assertThat(lines(metrics)).contains("etcdbr_backup_age_seconds 700");
    }

    @Test
    void theBackupIsHealthyOnlyWhileItKeepsUpAndCanBeRestored() throws CommandFailure {
        try (Monitor monitor = Monitor.open(Invocations.of(Monitor.flags(), Map.of()))) {
            BackupReport report = new BackupReport(monitor, "memory", true);
            report.on(new BackupEvent.Audited(false, 0));
            report.on(new BackupEvent.Fresh(7, Instant.now()));
            assertThat(lines(monitor.metrics())).contains("etcdbr_backup_healthy 0");
            report.on(new BackupEvent.Audited(true, 1));
            report.on(new BackupEvent.Failed(BackupEvent.Duty.PRUNE, "denied", 1));
            assertThat(lines(monitor.metrics()))
                    .contains("etcdbr_backup_healthy 1", "etcdbr_backup_refused_clusters 1");
            report.on(new BackupEvent.Failed(BackupEvent.Duty.WATCH, "a stranger", 1));
            assertThat(lines(monitor.metrics())).contains("etcdbr_backup_healthy 0");
        }
    }

    @Test
    void theEventsOfABackupShowAsLagSizeAndErrors() throws CommandFailure {
        try (Monitor monitor = Monitor.open(Invocations.of(Monitor.flags(), Map.of()))) {
            BackupReport report = new BackupReport(monitor, "memory", true);
            Item base = Item.listed(ObjectName.ofBase(10, Instant.EPOCH, Codec.GZIP, false), 300);
            Item delta = Item.listed(ObjectName.ofDelta(11, 14, Instant.EPOCH, Codec.GZIP), 30);
            report.on(new BackupEvent.Surveyed(base, List.of(), 500, Instant.ofEpochSecond(7)));
            report.on(new BackupEvent.Saved(delta, 1));
            report.on(new BackupEvent.Observed(20, 14));
            report.on(new BackupEvent.Failed(BackupEvent.Duty.VERIFY, "the hashes differ", 1));

            assertThat(lines(monitor.metrics()))
                    .contains(
                            "etcdbr_backup_lag_revisions 6",
                            "etcdbr_snapstore_size_bytes 530",
                            "etcdbr_snapstore_latest_deltas_total 1",
                            "etcdbr_snapstore_latest_deltas_revisions_total 4",
                            "etcdbr_snapshot_latest_revision{kind=\"Full\"} 10",
                            "etcdbr_snapshot_required{kind=\"Incr\"} 1",
                            "etcdbr_verification_latest_timestamp 7",
                            "etcdbr_verification_failed 1",
                            "etcdbr_errors_total{class=\"verification\"} 1");
        }
    }

    @Test
    void aBugInAWorkerEndsTheCommand() throws CommandFailure {
        try (Monitor monitor = Monitor.open(Invocations.of(Monitor.flags(), Map.of()));
                var _ = new Worker("doomed", monitor, () -> {
                    throw new IllegalStateException();
                })) {
            assertThatThrownBy(monitor::awaitStop).hasMessage("thread doomed failed");
        }
    }
}
