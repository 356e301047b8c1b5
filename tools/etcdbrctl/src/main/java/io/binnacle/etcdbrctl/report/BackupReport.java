package io.binnacle.etcdbrctl.report;

import io.binnacle.archive.journal.Item;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.etcdbrctl.backup.BackupListener;
import io.binnacle.etcdbrctl.backup.Readiness;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Turns the events of a running backup into log lines, metrics and calls of the webhook. Thread-safe. */
public final class BackupReport implements BackupListener {
    private static final String FULL = "Full";
    private static final String DELTA = "Incr";

    private final Monitor monitor;
    private final BackupMetrics metrics;
    private final String location;

    // Guarded by this.
    private final Readiness readiness;
    private @Nullable Instant verified;
    private long baseRevision;
    private long storedRevision;
    private long clusterRevision;

    /** Marks this process as the writer, and logs where it stores. */
    public BackupReport(Monitor monitor, String location, boolean takesDeltas) {
        this.location = location;
        this.readiness = new Readiness(takesDeltas);
        this.monitor = monitor;
        this.metrics = monitor.metrics();
        metrics.writing(true);
        monitor.log().info("backing up to " + location);
    }

    public synchronized boolean isGreen() {
        return readiness.isGreen();
    }

    @Override
    public synchronized void on(BackupEvent event) {
        measure(event);
        readiness.on(event);
        metrics.set(Metric.BACKUP_HEALTHY, readiness.isGreen() ? 1 : 0);
        metrics.set(Metric.BACKUP_LAG_REVISIONS, Math.max(0, clusterRevision - storedRevision));
        metrics.set(Metric.SNAPSHOT_REQUIRED, clusterRevision > storedRevision ? 1 : 0, DELTA);
        metrics.set(Metric.SNAPSHOT_REQUIRED, Math.max(clusterRevision, storedRevision) > baseRevision ? 1 : 0, FULL);
        metrics.set(Metric.SNAPSTORE_LATEST_DELTAS_REVISIONS_TOTAL, Math.max(0, storedRevision - baseRevision));
        switch (event) {
            case BackupEvent.Crashed crashed -> monitor.crashed(crashed.reason(), crashed.cause());
            case BackupEvent.Failed failed -> monitor.failed(classOf(failed.duty()), event.message());
            case BackupEvent.BaseNeeded base when base.unexpected() -> monitor.failed(Failure.GAP, event.message());
            case BackupEvent.Warning _ -> monitor.log().warn(event.message());
            case BackupEvent.Saved saved
            when saved.object().name().base() -> {
                monitor.log().info(event.message());
                // Scripts that were written for etcd-backup-restore look for these words.
                monitor.log()
                        .info("Successfully saved full snapshot at: " + location.replaceFirst("/?$", "/")
                                + saved.object().path());
            }
            case BackupEvent.Observed _, BackupEvent.Fresh _, BackupEvent.Surveyed _, BackupEvent.Audited _ ->
                monitor.log().debug(event.message());
            case BackupEvent _ -> monitor.log().info(event.message());
        }
    }

    private void measure(BackupEvent event) {
        switch (event) {
            case BackupEvent.Saved saved -> saved(saved.object(), saved.nanos());
            case BackupEvent.Surveyed survey -> surveyed(survey);
            case BackupEvent.Observed observed -> {
                clusterRevision = observed.clusterRevision();
                storedRevision = observed.storedRevision();
            }
            case BackupEvent.Fresh fresh -> metrics.storedUpTo(fresh.asOf());
            case BackupEvent.Pruned pruned -> {
                metrics.add(Metric.SNAPSHOT_GC_TOTAL, pruned.fulls(), FULL, "true");
                metrics.add(Metric.SNAPSHOT_GC_TOTAL, pruned.deltas(), DELTA, "true");
            }
            case BackupEvent.Failed failed -> failed(failed);
            case BackupEvent.Audited audit -> metrics.set(Metric.BACKUP_REFUSED_CLUSTERS, audit.rivals());
            case BackupEvent.Following _,
                    BackupEvent.Verified _,
                    BackupEvent.BaseNeeded _,
                    BackupEvent.Progress _,
                    BackupEvent.Crashed _,
                    BackupEvent.Warning _ -> {}
        }
    }

    private void saved(Item object, long nanos) {
        newest(object);
        metrics.took(Metric.SNAPSHOT_DURATION_SECONDS, nanos, true, kindOf(object));
        metrics.add(Metric.SNAPSHOT_RAW_BYTES_TOTAL, object.rawBytes(), kindOf(object));
        metrics.add(Metric.SNAPSHOT_STORED_BYTES_TOTAL, object.storedBytes(), kindOf(object));
        metrics.add(Metric.SNAPSTORE_SIZE_BYTES, object.storedBytes());
        if (object.name().base()) {
            metrics.set(Metric.SNAPSTORE_LATEST_DELTAS_TOTAL, 0);
        } else if (object.last() > baseRevision) {
            metrics.add(Metric.SNAPSTORE_LATEST_DELTAS_TOTAL, 1);
        }
    }

    private void surveyed(BackupEvent.Surveyed survey) {
        storedRevision = 0; // a new timeline may begin below the old one
        newest(survey.base());
        if (!survey.deltas().isEmpty()) newest(survey.deltas().getLast());
        metrics.set(Metric.SNAPSTORE_LATEST_DELTAS_TOTAL, survey.deltas().size());
        metrics.set(Metric.SNAPSTORE_SIZE_BYTES, survey.storedBytes());
        metrics.storedAtLeastUpTo(survey.base().name().created());
        // A new pass counts whoever made it, but an old one must not hide that later attempts have failed.
        Instant passed = survey.verified();
        if (passed != null && !passed.equals(verified)) {
            verified = passed;
            metrics.set(Metric.VERIFICATION_FAILED, 0);
            metrics.set(Metric.VERIFICATION_LATEST_TIMESTAMP, passed.getEpochSecond());
        }
    }

    private void newest(Item object) {
        if (object.name().base()) baseRevision = object.last();
        storedRevision = Math.max(storedRevision, object.last());
        metrics.set(Metric.SNAPSHOT_LATEST_REVISION, object.last(), kindOf(object));
        metrics.set(Metric.SNAPSHOT_LATEST_TIMESTAMP, object.name().created().getEpochSecond(), kindOf(object));
    }

    private void failed(BackupEvent.Failed failed) {
        switch (failed.duty()) {
            case BASE -> metrics.took(Metric.SNAPSHOT_DURATION_SECONDS, failed.nanos(), false, FULL);
            case DELTA -> metrics.took(Metric.SNAPSHOT_DURATION_SECONDS, failed.nanos(), false, DELTA);
            case VERIFY -> metrics.set(Metric.VERIFICATION_FAILED, 1);
            case PRUNE -> metrics.add(Metric.SNAPSHOT_GC_TOTAL, 1, FULL, "false");
            case WATCH, AUDIT, SYNC -> {}
        }
    }

    private static String kindOf(Item object) {
        return object.name().base() ? FULL : DELTA;
    }

    private static Failure classOf(BackupEvent.Duty duty) {
        return switch (duty) {
            case WATCH -> Failure.CLUSTER;
            case BASE -> Failure.SNAPSHOT;
            case DELTA, AUDIT -> Failure.STORE;
            case VERIFY -> Failure.VERIFICATION;
            case PRUNE -> Failure.COLLECTION;
            case SYNC -> Failure.COPY;
        };
    }
}
