package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.etcdbrctl.backup.Backup;
import io.binnacle.etcdbrctl.backup.BackupListener;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.report.BackupReport;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Runs the backup while the member beside this process leads. Around a hand-over two sidecars may both write for a
 * moment; the archive's journal keeps that harmless. One thread polls and closes, and any thread may ask.
 */
final class LeaderBackup implements AutoCloseable {
    private final ClusterConnection member;
    private final Duration period;
    private final @Nullable Backups backups;
    private final BackupListener leases;
    private final Monitor monitor;

    private volatile @Nullable StatusResponse status;
    private volatile @Nullable Backup backup;
    private volatile @Nullable BackupReport report;
    private volatile boolean learner;
    private boolean polled;

    LeaderBackup(
            ClusterConnection member,
            Duration period,
            @Nullable Backups backups,
            BackupListener leases,
            Monitor monitor) {

        this.member = member;
        this.period = period;
        this.backups = backups;
        this.leases = leases;
        this.monitor = monitor;
    }

    /** Asks the member for its role, acts on it and waits for the period. */
    void poll() throws InterruptedException {
        try {
            StatusResponse latest = member.status();
            learner = latest.getIsLearner();
            status = latest;
        } catch (IOException e) {
            if (status != null) monitor.failed(Failure.CLUSTER, "lost the member: " + Log.describe(e));
            if (!polled) monitor.log().warn("waiting for the member: " + Log.describe(e));
            status = null;
            // A learner refuses logins, so with authentication this is all it says.
            learner = e.getCause() instanceof RpcFailure failure
                    && failure.is("etcdserver: rpc not supported for learner");
        }
        monitor.metrics().set(Metric.IS_LEARNER, learner ? 1 : 0);
        polled = true;
        if (!leads()) {
            close();
        } else if (backups != null && backup == null) {
            monitor.log().info("The member leads: starting backups");
            BackupReport started = new BackupReport(
                    monitor, backups.archive().location(), backups.settings().takesDeltas());
            report = started;
            backup = backups.start(event -> {
                started.on(event);
                leases.on(event);
            });
        }
        Thread.sleep(period);
    }

    /** What the member said last, or null if it did not respond. */
    @Nullable
    StatusResponse status() {
        return status;
    }

    boolean isLearner() {
        return learner;
    }

    boolean leads() {
        StatusResponse latest = status;
        return latest != null && latest.getLeader() == latest.getHeader().getMemberId();
    }

    /** The running backup, or null unless the member leads. */
    @Nullable
    Backup backup() {
        return backup;
    }

    boolean isHealthy() {
        BackupReport latest = report;
        return leads() && (backups == null || (backup != null && latest != null && latest.isGreen()));
    }

    /** Stops the backup, if it runs. */
    @Override
    public void close() {
        Backup running = backup;
        if (running == null) return;
        backup = null;
        running.close();
        monitor.metrics().writing(false);
        monitor.log().info("Stopped backups");
    }
}
