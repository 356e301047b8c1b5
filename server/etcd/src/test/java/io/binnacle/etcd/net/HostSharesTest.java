package io.binnacle.etcd.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.HeapShares;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostSharesTest {

    /** The rows with realistic limits are the table in docs/operations/tuning.md. */
    @ParameterizedTest
    @CsvSource({
        "0, 1024, 1, 12, 16, 4",
        "960, 1024, 1, 757, 60, 8",
        "65472, 128, 1, 495, 72, 9",
        "65472, 1024, 2, 5545, 806, 100",
        "65472, 4096, 4, 28522, 4092, 256",
        "2147483647, 65536, 64, 618342, 4096, 256"
    })
    void everyKindOfListenerHasAShareAndDescriptorsAreLeftOver(
            long spare, long heapMiB, int loops, long clients, long peers, long metrics) {
        HostShares shares = HostShares.of(spare, new HeapShares(heapMiB << 20), loops);

        assertThat(shares.clients().connections().max()).isEqualTo(clients);
        assertThat(shares.peers().connections().max()).isEqualTo(peers);
        assertThat(shares.metrics().connections().max()).isEqualTo(metrics);
        assertThat((clients + peers + metrics) * 16 * 1024)
                .isLessThanOrEqualTo(new HeapShares(heapMiB << 20).connectionBytes());
        if (spare == 0) return;
        assertThat(spare - clients - peers - metrics - (long) shares.forwardsPerLoop() * loops)
                .isGreaterThanOrEqualTo(128);
    }
}
