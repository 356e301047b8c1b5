package io.binnacle.client.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.Certificate;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrapeTest {
    private static final String ID = "etcd_server_id{server_id=\"8e9e05c52164694d\"} 1\n";

    private static Scrape scrape(String page) {
        return Objects.requireNonNull(Scrape.of(page));
    }

    @Test
    void numbersAreReadAsGoWritesThem() {
        Scrape scrape = scrape(ID + """
            # HELP etcd_server_has_leader 0
            etcd_server_has_leader 1
            etcd_server_is_leader 1
            etcd_server_version{server_version="3.5.36"} 1
            etcd_server_proposals_committed_total 1.234567e+06
            etcd_server_proposals_applied_total 12
            etcd_mvcc_db_total_size_in_bytes 2.147483648e+09
            etcd_mvcc_db_total_size_in_use_in_bytes NaN
            etcd_server_quota_backend_bytes -1
            """);

        assertThat(scrape.sample(null))
                .isEqualTo(new MemberReport(
                        MemberReport.Server.ETCD,
                        "3.5.36",
                        null,
                        true,
                        0x8e9e05c52164694dL,
                        1_234_567,
                        12,
                        1L << 31,
                        0,
                        0,
                        0,
                        false,
                        null));
    }

    @Test
    void labelsMayHoldQuotesCommasAndBraces() {
        String labels = "{file=\"/a,subject=\\\"b\\\"} 1\",position=\"1\",subject=\"CN=c\\\\,d\\n\",use=\"own\"} ";
        Scrape scrape = scrape(ID + "binnacle_certificate_not_before_seconds" + labels + "5\n"
                + "binnacle_certificate_not_after_seconds" + labels + "1.8e+09\n");

        assertThat(scrape.sample(null).server()).isEqualTo(MemberReport.Server.BINNACLE);
        assertThat(scrape.certificates())
                .containsExactly(new Certificate(
                        "CN=c\\,d\n",
                        Instant.ofEpochSecond(5),
                        Instant.ofEpochSecond(1_800_000_000),
                        List.of("/a,subject=\"b\"} 1")));
    }

    @Test
    void vitalsKeepFractionsAndOnlyThePeersThatAreConnected() {
        MemberMetrics vitals = scrape(ID + """
            etcd_disk_wal_fsync_duration_seconds_sum 0.25
            etcd_disk_wal_fsync_duration_seconds_count 5
            etcd_network_active_peers{Local="1",Remote="ff"} 1
            etcd_network_active_peers{Local="1",Remote="ee"} 0
            process_open_fds 95
            process_max_fds 100
            binnacle_memory_used_ratio 0.85
            """).vitals();

        assertThat(vitals.logSyncs()).isEqualTo(new MemberMetrics.Timing(5, 0.25));
        assertThat(vitals.connectedPeers()).containsExactly(0xffL);
        assertThat(vitals.descriptorsPercent()).isEqualTo(95);
        assertThat(vitals.indexPercent()).isEqualTo(85);
    }

    @Test
    void aMemberSaysHowFullItsMemoryIs() {
        Scrape scrape = scrape(ID + """
            binnacle_memory_used_ratio 0.885
            binnacle_memory_full 1
            """);

        assertThat(scrape.vitals().indexPercent()).isEqualTo(88);
        assertThat(scrape.sample(null).memoryFull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "go_goroutines 9", "etcd_server_id{server_id=\"xyz\"} 1"})
    void anotherProgramsPageIsNoScrape(String page) {
        assertThat(Scrape.of(page)).isNull();
    }
}
