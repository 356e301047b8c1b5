package io.binnacle.client.status;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Certificate;
import io.binnacle.base.Release;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberReport.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's {@code /metrics}. Unlike the API it needs no login, which takes a quorum. It also tells Binnacle from
 * etcd, and has the quota of etcd 3.5 and the certificate files of Binnacle.
 */
public final class Scrape {
    /** A series with a finite value. */
    private static final Pattern LINE = Pattern.compile("(\\w++)(?:\\{(.*)})? (-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)");

    private static final Pattern ID = Pattern.compile("[0-9a-f]{1,16}");
    private static final String BUILD = "binnacle_build_info";
    private static final String LOG_SYNCS = "etcd_disk_wal_fsync_duration_seconds";
    private static final String MEMORY_USED = "binnacle_memory_used_ratio";
    private static final String NOT_BEFORE = "binnacle_certificate_not_before_seconds";
    private static final String NOT_AFTER = "binnacle_certificate_not_after_seconds";

    /** Values by name, then by the text of the labels. */
    private final Map<String, Map<String, Double>> series = new LinkedHashMap<>();

    private final Instant read = Instant.now();

    private Scrape() {}

    /** Null if this is not the page of a member. */
    public static @Nullable Scrape of(String page) {
        Scrape scrape = parse(page);
        return scrape.memberId() == 0 ? null : scrape;
    }

    /** Reads the page of any program. */
    public static Scrape parse(String page) {
        Scrape scrape = new Scrape();
        page.lines().map(LINE::matcher).filter(Matcher::matches).forEach(scrape::add);
        return scrape;
    }

    private void add(Matcher line) {
        String labels = line.group(2);
        series.computeIfAbsent(line.group(1), name -> new LinkedHashMap<>())
                .put(labels == null ? "" : labels, Double.parseDouble(line.group(3)));
    }

    long memberId() {
        String id = info("etcd_server_id", "server_id");
        return ID.matcher(id).matches() ? Long.parseUnsignedLong(id, 16) : 0;
    }

    /** What holds the member back at its start; empty if nothing does. */
    String waitsFor() {
        return info("binnacle_waiting", "reason");
    }

    boolean learner() {
        return gauge("etcd_server_is_learner") == 1;
    }

    boolean hasStandbyRole() {
        return series.containsKey("binnacle_standby_lag_seconds");
    }

    Server server() {
        return series.keySet().stream().anyMatch(name -> name.startsWith("binnacle_")) ? Server.BINNACLE : Server.ETCD;
    }

    /** What the status call would say too. */
    public MemberReport sample(@Nullable AutopilotStatus autopilot) {
        return new MemberReport(
                server(),
                info("etcd_server_version", "server_version"),
                series.containsKey(BUILD) ? new Release(info(BUILD, "version"), info(BUILD, "commit")) : null,
                gauge("etcd_server_has_leader") == 1,
                gauge("etcd_server_is_leader") == 1 ? memberId() : 0,
                gauge("etcd_server_proposals_committed_total"),
                gauge("etcd_server_proposals_applied_total"),
                gauge("etcd_mvcc_db_total_size_in_bytes"),
                gauge("etcd_mvcc_db_total_size_in_use_in_bytes"),
                Math.max(0, gauge("etcd_server_quota_backend_bytes")),
                gauge("etcd_debugging_mvcc_current_revision"),
                gauge("binnacle_memory_full") == 1,
                autopilot);
    }

    /** What only the metrics say. */
    public MemberMetrics vitals() {
        long descriptors = gauge("process_max_fds");
        return new MemberMetrics(
                read,
                gauge("binnacle_damaged_copy_bytes"),
                new MemberMetrics.Timing(gauge(LOG_SYNCS + "_count"), sum(LOG_SYNCS + "_sum")),
                gauge("binnacle_disk_stalled") == 1,
                gauge("binnacle_damaged") == 1,
                gauge("binnacle_hash_mismatch") == 1,
                gauge("binnacle_hash_outvoted") == 1,
                gauge("binnacle_unexpected_errors_recent") == 1,
                descriptors <= 0 ? 0 : gauge("process_open_fds") * 100 / descriptors,
                (long) (sum(MEMORY_USED) * 100),
                gauge("process_resident_memory_bytes"),
                ids("etcd_network_active_peers", "Remote"),
                ids("etcd_network_snapshot_send_inflights_total", "To"),
                raised("binnacle_ca_file_stale", "file").toList(),
                volume(),
                gauge("binnacle_joins_need_root") == 1,
                gauge("binnacle_audit_dropped_total"),
                new MemberMetrics.Pages(
                        gauge("binnacle_damaged_page") == 1, gauge("binnacle_db_without_checksums_bytes")));
    }

    /** The members that a label names in the series above 0. */
    private Set<Long> ids(String name, String label) {
        return raised(name, label)
                .filter(ID.asMatchPredicate())
                .map(id -> Long.parseUnsignedLong(id, 16))
                .collect(Collectors.toSet());
    }

    private MemberMetrics.@Nullable Volume volume() {
        long size = gauge("binnacle_disk_size_bytes");
        return size <= 0 ? null : new MemberMetrics.Volume(gauge("binnacle_disk_free_bytes"), size);
    }

    /** What a page of {@code etcdbrctl} says; null unless that process takes the backups. */
    @Nullable
    BackupStatus backup(String source) {
        if (sum("etcdbr_backup_writer") != 1) return null;
        String problem = sum("etcdbr_backup_healthy") == 1 ? "" : "it lags, or its newest state cannot be restored";
        if (sum("etcdbr_verification_failed") == 1) problem = "its last trial restore failed";
        return new BackupStatus(source, Duration.ofSeconds((long) sum("etcdbr_backup_age_seconds")), problem);
    }

    /** The sum of all series with this name. */
    public double sum(String name) {
        return all(name).values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** The sums of the series with this name, by the value of one label. */
    public Map<String, Double> by(String name, String label) {
        Map<String, Double> sums = new LinkedHashMap<>();
        all(name).forEach((labels, value) -> sums.merge(label(labels, label), value, Double::sum));
        return sums;
    }

    /** The values of a label for which the series is above 0. */
    private Stream<String> raised(String name, String label) {
        return by(name, label).entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(Map.Entry::getKey);
    }

    /** The certificates in the member's files, each with its file as the holder. */
    List<Certificate> certificates() {
        List<Certificate> all = new ArrayList<>();
        all(NOT_AFTER)
                .forEach((labels, seconds) -> all.add(new Certificate(
                        label(labels, "subject"),
                        time(all(NOT_BEFORE).getOrDefault(labels, 0.0)),
                        time(seconds),
                        List.of(label(labels, "file")))));
        return all;
    }

    private static Instant time(double seconds) {
        return Instant.ofEpochSecond(
                Math.clamp((long) seconds, Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()));
    }

    private Map<String, Double> all(String name) {
        return series.getOrDefault(name, Map.of());
    }

    private long gauge(String name) {
        return all(name).getOrDefault("", 0.0).longValue();
    }

    /** The label of a series that exists only to carry it. */
    private String info(String name, String label) {
        return all(name).keySet().stream()
                .map(labels -> label(labels, label))
                .findFirst()
                .orElse("");
    }

    /** A label's value, without its escapes; empty if there is none. */
    private static String label(String labels, String name) {
        int at = ("," + labels).indexOf("," + name + "=\"");
        if (at < 0) return "";
        StringBuilder value = new StringBuilder();
        for (at += name.length() + 2; at < labels.length() && labels.charAt(at) != '"'; at++) {
            boolean escaped = labels.charAt(at) == '\\' && at + 1 < labels.length();
            char next = labels.charAt(escaped ? ++at : at);
            value.append(escaped && next == 'n' ? '\n' : next);
        }
        return value.toString();
    }
}
