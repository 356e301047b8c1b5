package io.binnacle.member.safety.autopilot.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UsageTrendTest {

    @Test
    void theSawtoothOfCompactionsDoesNotHideASlowGrowth() {
        UsageTrend trend = new UsageTrend();
        trend.add(0, 0);
        assertThat(trend.span()).isZero();

        for (long second = 1; second < 10_000; second++) {
            trend.add(TimeUnit.SECONDS.toNanos(second), 1_000 * second + 1_000_000 * (second % 300));
        }

        assertThat(trend.bytesPerHour()).isCloseTo(3_600_000, withinPercentage(1));
        assertThat(trend.span()).isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
    }
}
