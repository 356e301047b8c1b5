package io.binnacle.etcd.metrics;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.member.apply.Member;
import io.binnacle.member.peer.PeerEvents;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The etcd_network_* peer metrics. Each series appears with its first event. */
public final class PeerSeries implements PeerEvents, Series.Family {

    private static final String ROUND_TRIP = "etcd_network_peer_round_trip_time_seconds";
    private static final String ROUND_TRIP_HELP = "Round-Trip-Time histogram between peers";
    private static final String SEND = "etcd_network_snapshot_send_total_duration_seconds";
    private static final String SEND_HELP = "Total latency distributions of v3 snapshot sends";
    private static final String RECEIVE = "etcd_network_snapshot_receive_total_duration_seconds";
    private static final String RECEIVE_HELP = "Total latency distributions of v3 snapshot receives";
    private static final int LABELS_MAX = 1000;

    private final Map<Long, LongAdder> active = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> disconnected = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> sentBytes = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> receivedBytes = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> sendFailures = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> receiveFailures = new ConcurrentHashMap<>();
    private final Map<Long, Histogram> roundTrips = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> snapshotsSending = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> snapshotsSent = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> snapshotsUnsent = new ConcurrentHashMap<>();
    private final Map<Long, Histogram> snapshotSends = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> snapshotsReceiving = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> snapshotsReceived = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> snapshotsUnreceived = new ConcurrentHashMap<>();
    private final Map<String, Histogram> snapshotReceipts = new ConcurrentHashMap<>();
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

    /** Formats a label and its value: ids in hexadecimal, strings escaped. */
    private static String label(String name, Object key) {
        String value = key instanceof Long id ? Member.hex(id) : Series.escaped(key.toString());
        return name + "=\"" + value + "\"";
    }

    @Override
    public void write(StringBuilder out) {
        traffic(out);
        snapshots(out);
    }

    private void traffic(StringBuilder out) {
        values(
                out,
                "etcd_network_active_peers",
                "gauge",
                "The current number of active peer connections.",
                local,
                "Remote",
                active);
        values(
                out,
                "etcd_network_disconnected_peers_total",
                "counter",
                "The total number of disconnected peers.",
                local,
                "Remote",
                disconnected);
        values(
                out,
                "etcd_network_peer_sent_bytes_total",
                "counter",
                "The total number of bytes sent to peers.",
                "",
                "To",
                sentBytes);
        values(
                out,
                "etcd_network_peer_received_bytes_total",
                "counter",
                "The total number of bytes received from peers.",
                "",
                "From",
                receivedBytes);
        values(
                out,
                "etcd_network_peer_sent_failures_total",
                "counter",
                "The total number of send failures from peers.",
                "",
                "To",
                sendFailures);
        values(
                out,
                "etcd_network_peer_received_failures_total",
                "counter",
                "The total number of receive failures from peers.",
                "",
                "From",
                receiveFailures);
        histograms(out, ROUND_TRIP, ROUND_TRIP_HELP, "To", roundTrips);
    }

    private void snapshots(StringBuilder out) {
        values(
                out,
                "etcd_network_snapshot_send_inflights_total",
                "gauge",
                "Total number of inflight snapshot sends",
                "",
                "To",
                snapshotsSending);
        values(
                out,
                "etcd_network_snapshot_send_success",
                "counter",
                "Total number of successful snapshot sends",
                "",
                "To",
                snapshotsSent);
        values(
                out,
                "etcd_network_snapshot_send_failures",
                "counter",
                "Total number of snapshot send failures",
                "",
                "To",
                snapshotsUnsent);
        histograms(out, SEND, SEND_HELP, "To", snapshotSends);
        values(
                out,
                "etcd_network_snapshot_receive_inflights_total",
                "gauge",
                "Total number of inflight snapshot receives",
                "",
                "From",
                snapshotsReceiving);
        values(
                out,
                "etcd_network_snapshot_receive_success",
                "counter",
                "Total number of successful snapshot receives",
                "",
                "From",
                snapshotsReceived);
        values(
                out,
                "etcd_network_snapshot_receive_failures",
                "counter",
                "Total number of snapshot receive failures",
                "",
                "From",
                snapshotsUnreceived);
        histograms(out, RECEIVE, RECEIVE_HELP, "From", snapshotReceipts);
    }

    /** Omits a family that has no values yet, as etcd's metrics library does. */
    private static <K> void values(
            StringBuilder out,
            String name,
            String type,
            String help,
            String before,
            String labelName,
            Map<K, LongAdder> family) {
        if (family.isEmpty()) return;

        Series.head(out, name, type, help);
        Map<String, LongAdder> sorted = new TreeMap<>();
        family.forEach((key, value) -> sorted.put(label(labelName, key), value));
        sorted.forEach((label, value) -> Series.line(out, name, before + label, (double) value.sum()));
    }

    private static <K> void histograms(
            StringBuilder out, String name, String help, String labelName, Map<K, Histogram> family) {
        if (family.isEmpty()) return;
        Series.head(out, name, "histogram", help);
        Map<String, Histogram> sorted = new TreeMap<>();
        family.forEach((key, value) -> sorted.put(label(labelName, key), value));
        sorted.forEach((label, histogram) -> Series.lines(out, name, label, histogram));
    }
}
