package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the per-peer metric series. */
class PeerSeriesTest {

    private static String text(PeerSeries series) {
        StringBuilder out = new StringBuilder();
        series.write(out);
        return out.toString();
    }

    /** Series that have seen an event of each kind. */
    static PeerSeries withAll() {
        PeerSeries series = new PeerSeries();
        series.local(0x1a);
        series.active(0xffL, true);
        series.active(0xffL, false);
        series.sent(-1, 100);
        series.received(0, 2);
        series.sendFailed(0xff);
        series.receiveFailed("127.0.0.1:1\"\\");
        series.roundTrip(0xff, 1_000_000);
        series.snapshotSending(0xff);
        series.snapshotSent(0xff, true, 150_000_000);
        series.snapshotSending(0xff);
        series.snapshotSent(0xff, false, 1);
        series.snapshotReceiving("ff");
        series.snapshotReceived("ff", true, 1);
        series.snapshotRefused("UNKNOWN_SNAPSHOT_SENDER");
        return series;
    }

    @Test
    void valuesAreWhatHappened() {
        assertThat(text(withAll()))
                .contains("etcd_network_active_peers{Local=\"1a\",Remote=\"ff\"} 0\n")
                .contains("etcd_network_disconnected_peers_total{Local=\"1a\",Remote=\"ff\"} 1\n")
                .contains("etcd_network_peer_sent_bytes_total{To=\"ffffffffffffffff\"} 100\n")
                .contains("etcd_network_peer_received_bytes_total{From=\"0\"} 2\n")
                .contains("etcd_network_peer_received_failures_total{From=\"127.0.0.1:1\\\"\\\\\"} 1\n")
                .contains("etcd_network_peer_round_trip_time_seconds_bucket{To=\"ff\",le=\"0.0008\"} 0\n")
                .contains("etcd_network_peer_round_trip_time_seconds_bucket{To=\"ff\",le=\"0.0016\"} 1\n")
                .contains("etcd_network_snapshot_send_inflights_total{To=\"ff\"} 0\n")
                .contains("etcd_network_snapshot_send_total_duration_seconds_sum{To=\"ff\"} 0.15\n")
                .contains("etcd_network_snapshot_receive_failures{From=\"UNKNOWN_SNAPSHOT_SENDER\"} 1\n");
    }

    @Test
    void strangersCannotFillTheMemory() {
        PeerSeries series = new PeerSeries();
        for (int port = 0; port < 5000; port++) series.receiveFailed("10.0.0.1:" + port);
        assertThat(text(series).lines().count()).isLessThan(1100);
        assertThat(text(new PeerSeries())).isEmpty();
    }

    @Test
    void sendersOfSnapshotsCannotFillItEither() {
        PeerSeries series = new PeerSeries();
        for (int id = 0; id < 1500; id++) series.snapshotReceived("m" + id, true, 1);
        assertThat(text(series)).contains("m999").doesNotContain("m1000");
    }
}
