package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Allowance;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Large responses take turns, and small ones need none. */
class ArrivingResponsesTest {

    private final Allowance lender = new Allowance(7 << 20);
    private final ArrivingResponses arriving = new ArrivingResponses(1 << 20, lender);

    @Test
    void responsesToWritesBorrowRoomAndThenTakeThatOfReads() {
        List<ArrivingResponses.Claim> claims =
                Stream.generate(() -> arriving.new Claim()).limit(5).toList();

        assertThat(claims.stream().map(claim -> claim.tryTakeForWrite(1_500_000)))
                .containsExactly(true, true, true, true, false);
        assertThat(claims.getLast().wasRefused()).isTrue();
        assertThat(lender.used()).isEqualTo(6 << 20);
        assertThat(arriving.new Claim().tryTakeForWrite(5000)).isTrue();

        claims.forEach(ArrivingResponses.Claim::close);
        assertThat(lender.used()).isZero();
        assertThat(arriving.new Claim().tryTake(1 << 20)).isTrue();
    }

    @Test
    void aShortResponseBorrowsRoomAndWaitsOnlyIfThereIsNoneToBorrow() {
        assertThat(arriving.new Claim().tryTake(1 << 20)).isTrue();

        try (ArrivingResponses.Claim brief = arriving.new Claim()) {
            assertThat(brief.tryTake(20_000)).isTrue();
            assertThat(lender.used()).isGreaterThanOrEqualTo(20_000);
        }
        assertThat(lender.used()).isZero();

        lender.take(lender.max());
        assertThat(arriving.new Claim().tryTake(20_000)).isFalse();
    }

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
