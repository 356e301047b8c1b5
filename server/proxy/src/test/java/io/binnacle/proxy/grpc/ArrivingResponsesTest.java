package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Large responses take turns, and small ones need none. */
class ArrivingResponsesTest {

    private final ArrivingResponses arriving = new ArrivingResponses(1 << 20);

    @Test
    void aRefusedResponseFitsOnceItHasWaitedEvenIfItIsLongerThanAllTheRoom() throws InterruptedException {
        try (ArrivingResponses.Claim second = arriving.new Claim()) {
            try (ArrivingResponses.Claim first = arriving.new Claim()) {
                assertThat(first.tryTake(1 << 20)).isTrue();
                assertThat(first.awaitRefused()).isFalse();
                assertThat(second.tryTake(5000)).isTrue();
                assertThat(second.tryTake(3 << 20)).isFalse();
            }

            assertThat(second.awaitRefused()).isTrue();
            assertThat(arriving.new Claim().tryTake(100_000)).isFalse();
            assertThat(second.tryTake(3 << 20)).isTrue();
        }
        assertThat(arriving.new Claim().tryTake(1 << 20)).isTrue();
    }
}
