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
        "65472, 64, 1, 145, 48, 8",
        "65472, 154, 1, 935, 135, 16",
        "65472, 308, 1, 2066, 300, 37",
        "65472, 616, 1, 4530, 658, 82",
        "65472, 2458, 1, 23537, 3399, 256",
        "2147483647, 65536, 64, 929689, 4096, 256"
    })
    void everyKindOfListenerHasAShareAndDescriptorsAreLeftOver(
            long spare, long heapMiB, int loops, long clients, long peers, long metrics) {
        HostShares shares = HostShares.of(spare, new HeapShares(heapMiB << 20), loops);

        assertThat(shares.clients().connections().max()).isEqualTo(clients);
        assertThat(shares.peers().connections().max()).isEqualTo(peers);
        assertThat(shares.peers().peers()).isTrue();
        assertThat(shares.clients().peers()).isFalse();
        assertThat(shares.metrics().connections().max()).isEqualTo(metrics);
        assertThat((clients + peers + metrics) * 16 * 1024)
                .isLessThanOrEqualTo(new HeapShares(heapMiB << 20).connectionBytes());
        if (spare == 0) return;
        assertThat(spare - clients - peers - metrics - (long) shares.forwardsPerLoop() * loops)
                .isGreaterThanOrEqualTo(128);
    }
}
