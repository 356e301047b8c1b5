package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.LoopClock.TICK_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoopClockTest {
    private long nowNanos;
    private final LoopClock clock = new LoopClock(() -> nowNanos);

    private void tickAfter(long nanos) {
        nowNanos += nanos;
        clock.tick();
    }

    @Test
    void itKeepsTimeWhileTheLoopIsPunctual() {
        for (int tick = 0; tick < 10; tick++) tickAfter(TICK_NANOS);
        nowNanos += 7;

        assertThat(clock.nanos()).isEqualTo(nowNanos);
        assertThat(clock.readsBacklog()).isFalse();
    }

    @Test
    void itStandsStillWhileTheLoopIsLate() {
        nowNanos += 100 * TICK_NANOS;
        assertThat(clock.nanos()).as("before its loop runs again").isEqualTo(TICK_NANOS);

        clock.tick();
        tickAfter(TICK_NANOS + 7);
        assertThat(clock.nanos()).isEqualTo(2 * TICK_NANOS);
    }

    @Test
    void aBacklogIsReadForASecondAfterAPause() {
        nowNanos += 2 * TICK_NANOS;
        assertThat(clock.readsBacklog()).isTrue();

        clock.tick();
        for (int tick = 0; tick < 3; tick++) tickAfter(TICK_NANOS);
        assertThat(clock.readsBacklog()).isTrue();
        tickAfter(TICK_NANOS);
        assertThat(clock.readsBacklog()).isFalse();
    }
}
