package io.binnacle.member.safety.autopilot.space;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryUseTest {

    /** So a warning at a lower ratio always comes first. */
    @ParameterizedTest
    @CsvSource({"875, 0, 0, 0", "0, 875, 0, 0", "0, 0, 875, 0", "400, 475, 0, 125", "290, 10, 0, 700"})
    void theMemoryIsFullAboveTheSameRatioWhateverFillsIt(long index, long leases, long admin, long expiry) {
        MemoryUse last = new MemoryUse(index, leases, admin, expiry, 1000);

        assertThat(last.ratio()).isEqualTo(0.875);
        assertThat(last.isFull()).isFalse();
        assertThat(new MemoryUse(index + 1, leases, admin, expiry, 1000).isFull())
                .isTrue();
    }
}
