package io.binnacle.io.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimClockTest {
    @Test
    void aClockDriftsJumpsAndNeverWakesAnAgentTooEarly() {
        SimTime time = new SimTime();
        SimClock slow = new SimClock(time, 5_000);
        slow.drift(0.5);
        time.advance(slow.trueNanosOf(5_000_000));
        assertThat(time.nanos()).isBetween(10_000_000L, 10_000_001L);
        assertThat(slow.nanoTime()).isEqualTo(5_000_000);
        assertThat(slow.wallMillis()).isEqualTo(5_005);
        slow.jumpWall(-4_000);
        assertThat(slow.wallMillis()).isEqualTo(1_005);
    }
}
