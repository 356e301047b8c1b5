package io.binnacle.etcd.metrics;

import io.binnacle.api.status.Space;
import io.binnacle.base.metrics.ProcessSeries;
import io.binnacle.base.metrics.Series;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.FeatureGates;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.cluster.Reconfiguration;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.standby.StandbyWatch;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.RpcObserver;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The process's metrics: the applicable etcd metrics under etcd's names, the Prometheus process metrics, and a few JVM
 * metrics.
 */
public final class Metrics {

    private final Series series = new Series();
    private final RpcSeries rpc;
    private final LongAdder healthSuccess;
    private final LongAdder healthFailures;
    private final LongAdder scrapes = new LongAdder();

    // The checks within probes, by their labels.
    private final Map<String, Integer> lastChecks = new ConcurrentSkipListMap<>();
    private final Map<String, Long> checkCounts = new ConcurrentSkipListMap<>();

    /** Takes the sources of all series. {@code others} are those of the process's remaining parts. */
    public Metrics(
            ServerConfig config, WiredMember wired, MeteredDisk disk, PeerSeries peers, List<Series.Family> others) {
        LocalMember member = wired.member();
        rpc = new RpcSeries(config.http().extensiveMetrics());
        ClusterSeries.consensus(series, member);
        series.gauge(
                "etcd_server_quota_backend_bytes",
                "Current backend storage quota size in bytes.",
                config.storage()::quotaBytes);
        ClusterSeries.identity(series, member);
        series.gauge(
                "etcd_debugging_auth_revision",
                "The current revision of auth store.",
                () -> member.published().auth().revision());
        series.counter(
                "binnacle_wal_syncs_total",
                "Number of WAL syncs required by entries, terms or votes.",
                member.agents()::logSyncs);
        disk(member);
        volume(member, config.directories().dataDir().toFile());
        AutopilotSeries.joins(series, wired, config);
        AutopilotSeries.health(series, wired);
        audit(wired.auditLog());
        standby(wired.standby());
        AutopilotSeries.add(series, member.autopilot(), member.counts());
        series.gauge(
                "binnacle_alarms",
                "Current number of alarms in the cluster.",
                () -> member.published().alarms().raised().size());
        series.gauge(
                "binnacle_leases",
                "Current number of leases.",
                () -> member.published().leases().all().size());
        healthSuccess = series.counter("etcd_server_health_success", "The total number of successful health checks");
        healthFailures = series.counter("etcd_server_health_failures", "The total number of failed health checks");
        series.family(rpc);
        series.constant(
                "etcd_server_go_version",
                "Which Go version server is running with. 1 for 'server_go_version' label with current version.",
                "server_go_version=\"java" + Runtime.version().feature() + "\"",
                1);
        series.gauge(
                "etcd_server_snapshot_apply_in_progress_total",
                "1 if the server is applying the incoming snapshot. 0 if none.",
                () -> member.agents().installsSnapshot() ? 1 : 0);
        RequestSeries.add(series, member.counts());
        StoreSeries.add(series, member);
        features(config.gates());
        healthChecks();
        never();
        ProcessSeries.add(series);
        scrapes();
        series.family(peers);
        others.forEach(series::family);
        promotions(wired.changes());
        StoreSeries.watchers(series, wired.watches());
        RequestSeries.clients(series, wired.clients());
        files(disk, peers);
    }

    private void standby(@Nullable StandbyWatch watch) {
        if (watch == null) return;
        series.gauge(
                "binnacle_standby_lag_seconds",
                "How long ago the standby last had every acknowledged write, or else started.",
                () -> watch.freshness().lagNanos() / 1e9);
        series.counter(
                "binnacle_standby_hashes_agreed_total",
                "Compactions at which the standby had the leader's hash.",
                () -> watch.hashes().agreed());
        series.gauge(
                "binnacle_standby_differing_revision",
                "The first compaction at which it had another. 0 if there was none.",
                () -> watch.hashes().differingRevision());
    }

    private void audit(@Nullable AuditLog log) {
        if (log == null) return;
        series.counter(
                "binnacle_audit_dropped_total",
                "Audit records that a full queue or a failed write has lost.",
                log::dropped);
        series.counter(
                "binnacle_audit_reopened_total",
                "Times that another program has moved, deleted or truncated the audit log.",
                log::reopenings);
    }

    /** Metrics that the etcd server exposes but never updates. Dashboards and etcd's tests expect the names. */
    private void never() {
        series.counter("etcd_debugging_store_expires_total", "Total number of expired keys.", () -> 0);
        series.counter(
                "etcd_debugging_store_watch_requests_total",
                "Total number of incoming watch requests (new or reestablished).",
                () -> 0);
        series.gauge("etcd_debugging_store_watchers", "Count of currently active watchers.", () -> 0);
        series.gauge("etcd_grpc_proxy_cache_hits_total", "Total number of cache hits", () -> 0);
        series.gauge("etcd_grpc_proxy_cache_keys_total", "Total number of keys/ranges cached", () -> 0);
        series.gauge("etcd_grpc_proxy_cache_misses_total", "Total number of cache misses", () -> 0);
        series.counter("etcd_grpc_proxy_events_coalescing_total", "Total number of events coalescing", () -> 0);
        series.gauge(
                "etcd_grpc_proxy_watchers_coalescing_total", "Total number of current watchers coalescing", () -> 0);
    }

    private void features(FeatureGates gates) {
        Map<String, Integer> enabled = new LinkedHashMap<>();
        gates.all().forEach((gate, state) -> {
            enabled.put("name=\"" + gate + "\",stage=\"" + state.stage() + "\"", state.on() ? 1 : 0);
        });
        String help = "Whether or not a feature is enabled. 1 is enabled, 0 is not.";
        series.labelled("etcd_server_feature_enabled", "gauge", help, () -> enabled);
    }

    private void healthChecks() {
        series.labelled(
                "etcd_server_healthcheck", "gauge", "The result of each kind of healthcheck.", () -> lastChecks);
        series.labelled(
                "etcd_server_healthchecks_total",
                "counter",
                "The total number of each kind of healthcheck.",
                () -> checkCounts);
    }

    /** One scrape is always in flight when this series is read, and scrapes never fail. */
    private void scrapes() {
        String name = "promhttp_metric_handler_requests_total";
        series.gauge("promhttp_metric_handler_requests_in_flight", "Current number of scrapes being served.", () -> 1);
        series.family(out -> {
            Series.head(out, name, "counter", "Total number of scrapes by HTTP status code.");
            Series.line(out, name, "code=\"200\"", (double) scrapes.sum());
            for (String code : new String[] {"500", "503"}) Series.line(out, name, "code=\"" + code + "\"", 0);
        });
    }

    private void disk(LocalMember member) {
        series.gauge(
                "binnacle_disk_slow",
                "Whether syncs are so slow that the log is written on a thread of its own.",
                () -> member.agents().logIsAside() ? 1 : 0);
        series.counter(
                "binnacle_disk_leader_transfers_total",
                "Transfers of leadership that this member began because of its disk.",
                member.counts().slowDiskTransfers::sum);
    }

    /** A stalled disk is not asked, since the scrape that reports the stall would hang too. */
    private void volume(LocalMember member, File data) {
        series.gauge(
                "binnacle_disk_free_bytes",
                "What can still be written to the volume of the data directory. NaN while the disk has stalled.",
                () -> member.health().isDiskStalled() ? Double.NaN : (double) data.getUsableSpace());
        series.gauge(
                "binnacle_disk_size_bytes",
                "The size of that volume. NaN while the disk has stalled.",
                () -> member.health().isDiskStalled() ? Double.NaN : (double) data.getTotalSpace());
    }

    private void promotions(Reconfiguration changes) {
        series.counter(
                "etcd_server_learner_promote_successes",
                "The total number of successful learner promotions while this member is leader.",
                changes::promotions);
        String help =
                "The total number of failed learner promotions (likely learner not ready) while this member is leader.";
        series.labelled("etcd_server_learner_promote_failures", "counter", help, () -> {
            Map<String, Long> refused = new LinkedHashMap<>();
            changes.refusedPromotions()
                    .forEach((why, count) -> refused.put("Reason=\"" + PeerHttp.promotionText(why) + "\"", count));
            return refused;
        });
    }

    /** The observer that the transport reports to. */
    public RpcObserver rpc() {
        return rpc;
    }

    private void files(MeteredDisk disk, PeerSeries peers) {
        disk.addTo(series);
        series.histogram(
                "etcd_snap_db_save_total_duration_seconds",
                "The total latency distributions of v3 snapshot save",
                peers.databaseSaves());
    }

    /** Records the result of one check within a probe. */
    public void checked(String type, String name, boolean good) {
        String named = "name=\"" + name + "\",";
        String typed = "type=\"" + type + "\"";
        lastChecks.put(named + typed, good ? 1 : 0);
        checkCounts.merge(named + "status=\"" + (good ? "success" : "error") + "\"," + typed, 1L, Long::sum);
    }

    /** Records the result of a health check. */
    public void health(boolean good) {
        (good ? healthSuccess : healthFailures).increment();
    }

    /** All series, with the prefixes that the reader may know. */
    public String text(Space space) {
        StringBuilder text = new StringBuilder(series.text());
        AutopilotSeries.prefixes(text, space.prefixes());
        scrapes.increment();
        return text.toString();
    }
}
