package io.binnacle.etcd.metrics;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.member.replication.transport.http.PeerEvents;
import io.binnacle.member.state.commands.Member;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The etcd_network_* peer metrics. Each series appears with its first event. */
public final class PeerSeries implements PeerEvents, Series.Family {

    private static final int LABELS_MAX = 1000;

    /** Filled by the declarations below, in the order of the page. */
    private final Series series = new Series();

    private final Map<Long, LongAdder> active =
            gauges("etcd_network_active_peers", "Remote", "The current number of active peer connections.");
    private final Map<Long, LongAdder> disconnected =
            counters("etcd_network_disconnected_peers_total", "Remote", "The total number of disconnected peers.");
    private final Map<Long, LongAdder> sentBytes =
            counters("etcd_network_peer_sent_bytes_total", "To", "The total number of bytes sent to peers.");
    private final Map<Long, LongAdder> receivedBytes = counters(
            "etcd_network_peer_received_bytes_total", "From", "The total number of bytes received from peers.");
    private final Map<Long, LongAdder> sendFailures =
            counters("etcd_network_peer_sent_failures_total", "To", "The total number of send failures from peers.");
    private final Map<String, LongAdder> receiveFailures = counters(
            "etcd_network_peer_received_failures_total", "From", "The total number of receive failures from peers.");
    private final Map<Long, Histogram> roundTrips =
            histograms("etcd_network_peer_round_trip_time_seconds", "To", "Round-Trip-Time histogram between peers");
    private final Map<Long, LongAdder> snapshotsSending =
            gauges("etcd_network_snapshot_send_inflights_total", "To", "Total number of inflight snapshot sends");
    private final Map<Long, LongAdder> snapshotsSent =
            counters("etcd_network_snapshot_send_success", "To", "Total number of successful snapshot sends");
    private final Map<Long, LongAdder> snapshotsUnsent =
            counters("etcd_network_snapshot_send_failures", "To", "Total number of snapshot send failures");
    private final Map<Long, Histogram> snapshotSends = histograms(
            "etcd_network_snapshot_send_total_duration_seconds",
            "To",
            "Total latency distributions of v3 snapshot sends");
    private final Map<String, LongAdder> snapshotsReceiving = gauges(
            "etcd_network_snapshot_receive_inflights_total", "From", "Total number of inflight snapshot receives");
    private final Map<String, LongAdder> snapshotsReceived =
            counters("etcd_network_snapshot_receive_success", "From", "Total number of successful snapshot receives");
    private final Map<String, LongAdder> snapshotsUnreceived =
            counters("etcd_network_snapshot_receive_failures", "From", "Total number of snapshot receive failures");
    private final Map<String, Histogram> snapshotReceipts = histograms(
            "etcd_network_snapshot_receive_total_duration_seconds",
            "From",
            "Total latency distributions of v3 snapshot receives");
    private final Histogram databaseSaves = snapshotDurations();
    private volatile String local = ""; // this member's label

    /** Time taken to receive and save a database, across all senders. */
    Histogram databaseSaves() {
        return databaseSaves;
    }

    /** Sets the local member id used in labels. */
    public void local(long id) {
        local = "Local=\"" + Member.hex(id) + "\",";
    }

    @Override
    public void active(long id, boolean isActive) {
        of(active, id).add(isActive ? 1 : -1);
        if (!isActive) of(disconnected, id).increment();
    }

    @Override
    public void sent(long to, long bytes) {
        of(sentBytes, to).add(bytes);
    }

    @Override
    public void received(long from, long bytes) {
        of(receivedBytes, from).add(bytes);
    }

    @Override
    public void sendFailed(long to) {
        of(sendFailures, to).increment();
    }

    @Override
    public void receiveFailed(String from) {
        of(receiveFailures, from).increment();
    }

    @Override
    public void roundTrip(long to, long nanos) {
        roundTrips.computeIfAbsent(to, id -> Histogram.doubling(0.0001, 16)).observeNanos(nanos);
    }

    @Override
    public void snapshotSending(long to) {
        of(snapshotsSending, to).increment();
    }

    @Override
    public void snapshotSent(long to, boolean delivered, long nanos) {
        of(snapshotsSending, to).decrement();
        of(delivered ? snapshotsSent : snapshotsUnsent, to).increment();
        if (!delivered) return;
        snapshotSends.computeIfAbsent(to, id -> snapshotDurations()).observeNanos(nanos);
    }

    @Override
    public void snapshotReceiving(String from) {
        of(snapshotsReceiving, from).increment();
    }

    @Override
    public void snapshotReceived(String from, boolean whole, long nanos) {
        of(snapshotsReceiving, from).decrement();
        of(whole ? snapshotsReceived : snapshotsUnreceived, from).increment();
        if (!whole) return;
        databaseSaves.observeNanos(nanos);
        if (snapshotReceipts.size() < LABELS_MAX || snapshotReceipts.containsKey(from))
            snapshotReceipts.computeIfAbsent(from, id -> snapshotDurations()).observeNanos(nanos);
    }

    @Override
    public void snapshotRefused(String from) {
        of(snapshotsUnreceived, from).increment();
    }

    /** Addresses of unknown peers also become labels, so new labels are dropped once the limit is reached. */
    private static <K> LongAdder of(Map<K, LongAdder> family, K key) {
        LongAdder known = family.get(key);
        if (known != null) return known;
        return family.size() < LABELS_MAX ? family.computeIfAbsent(key, same -> new LongAdder()) : new LongAdder();
    }

    private static Histogram snapshotDurations() {
        return Histogram.doubling(0.1, 10);
    }

    /** Formats a label: ids in hexadecimal, strings escaped. {@code Remote} always comes with {@code Local}. */
    private String labels(String name, Object key) {
        String value = key instanceof Long id ? Member.hex(id) : Series.escaped(key.toString());
        return (name.equals("Remote") ? local : "") + name + "=\"" + value + "\"";
    }

    @Override
    public void write(StringBuilder out) {
        series.write(out);
    }

    private <K> Map<K, LongAdder> counters(String name, String label, String help) {
        return family(label, values -> series.labelled(name, "counter", help, values::get));
    }

    private <K> Map<K, LongAdder> gauges(String name, String label, String help) {
        return family(label, values -> series.labelled(name, "gauge", help, values::get));
    }

    private <K> Map<K, Histogram> histograms(String name, String label, String help) {
        return family(label, values -> series.histograms(name, help, values));
    }

    /** Registers a family, and returns its values by peer. {@code register} gets them sorted by their labels. */
    private <K, V> Map<K, V> family(String label, Consumer<Supplier<Map<String, V>>> register) {
        Map<K, V> byPeer = new ConcurrentHashMap<>();
        register.accept(() -> {
            Map<String, V> sorted = new TreeMap<>();
            byPeer.forEach((peer, value) -> sorted.put(labels(label, peer), value));
            return sorted;
        });
        return byPeer;
    }
}
