package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.etcdbrctl.backup.BackupListener;
import io.binnacle.etcdbrctl.initialize.EtcdConfig;
import io.binnacle.etcdbrctl.kubernetes.KubernetesLease;
import io.binnacle.etcdbrctl.kubernetes.SnapshotLeases;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the Kubernetes Leases current. Any thread may report events; only the newest of a kind is kept, until the
 * renewing thread has written it.
 */
final class LeaseRenewal implements BackupListener {
    private static final String MEMBER = "enable-member-lease-renewal";
    private static final String HEARTBEAT = "k8s-heartbeat-duration";

    @FunctionalInterface
    private interface Renewal {
        void run() throws IOException, InterruptedException;
    }

    private final Monitor monitor;
    private final @Nullable SnapshotLeases snapshots;
    private final @Nullable KubernetesLease member;
    private final boolean peerTls;
    private final long heartbeatNanos;
    private final AtomicReference<@Nullable Item> base = new AtomicReference<>();
    private final AtomicReference<BackupEvent.@Nullable Fresh> fresh = new AtomicReference<>();
    private final BlockingQueue<BackupEvent> news = new ArrayBlockingQueue<>(1);

    // Owned by the renewing thread.
    private long heartbeatDue = System.nanoTime();
    private @Nullable Item renewedBase;

    LeaseRenewal(Invocation call, EtcdConfig config, Monitor monitor) throws CommandFailure, IOException {
        this.monitor = monitor;
        heartbeatNanos = call.flags().nanos(HEARTBEAT);
        if (heartbeatNanos <= 0) throw Options.invalid("--" + HEARTBEAT + " should be greater than zero");
        snapshots = SnapshotLeases.open(call).orElse(null);
        boolean enabled = call.flags().bool(MEMBER);
        peerTls = enabled && config.peerUrls().stream().allMatch(url -> url.startsWith("https:"));
        member = enabled ? new KubernetesLease(call.console(), config.name()) : null;
    }

    static Flag[] flags() {
        return new Flag[] {
            Flag.bool(MEMBER, "record the member's role in the Kubernetes Lease that has its name"),
            Flag.of(FlagType.DURATION, HEARTBEAT, "30s", "how often to renew the member's Lease")
        };
    }

    @Override
    public void on(BackupEvent event) {
        if (event instanceof BackupEvent.Surveyed survey) base.set(survey.base());
        if (event instanceof BackupEvent.Fresh latest) fresh.set(latest);
        var _ = news.offer(event); // if it is full, the thread will wake anyway
    }

    /** Writes what is due, then waits for news. The Lease of a member that does not respond is left to expire. */
    void step(@Nullable StatusResponse status, Duration pollPeriod) throws InterruptedException {
        KubernetesLease own = member;
        if (own != null && status != null && System.nanoTime() - heartbeatDue >= 0) {
            heartbeatDue = System.nanoTime() + heartbeatNanos;
            renewed(() -> renew(own, status));
        }
        if (snapshots != null) renew(snapshots);
        long nanos = own == null || status == null ? pollPeriod.toNanos() : heartbeatDue - System.nanoTime();
        news.poll(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records that the member is alive, and what it has just said about its role. */
    private void renew(KubernetesLease own, StatusResponse status) throws IOException, InterruptedException {
        long id = status.getHeader().getMemberId();
        String role = status.getLeader() == id ? "Leader" : "Member";
        String holder = "%x:%x:%s".formatted(id, status.getHeader().getClusterId(), role);
        JsonObject annotations =
                new JsonObject().put("member.etcd.gardener.cloud/tls-enabled", Boolean.toString(peerTls));
        own.renew(holder, Instant.now(), new JsonObject().put("annotations", annotations));
    }

    private void renew(SnapshotLeases leases) throws InterruptedException {
        Item full = base.get();
        if (full != null
                && !full.equals(renewedBase)
                && renewed(() -> leases.renewFull(full.last(), full.name().created()))) {
            renewedBase = full;
        }
        BackupEvent.Fresh delta = fresh.getAndSet(null); // the next period brings another
        if (delta != null) renewed(() -> leases.renewDelta(delta.revision(), delta.asOf()));
    }

    private boolean renewed(Renewal renewal) throws InterruptedException {
        try {
            renewal.run();
            return true;
        } catch (IOException e) {
            monitor.failed(Failure.KUBERNETES, Log.describe(e));
            return false;
        }
    }
}
