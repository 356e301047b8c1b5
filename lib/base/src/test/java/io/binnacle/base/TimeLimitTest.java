package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

    @Test
    void onlyADefaultGrowsWithTheDatabase() {
        assertThat(new TimeLimit(MINUTE, false).nanosFor(30_000_000_000L)).isEqualTo(101 * MINUTE);
        assertThat(new TimeLimit(MINUTE, true).nanosFor(30_000_000_000L)).isEqualTo(MINUTE);
    }

    @Test
    void noSizeShortensALimit() {
        assertThat(new TimeLimit(MINUTE, false).nanosFor(-1)).isEqualTo(MINUTE);
        assertThat(new TimeLimit(MINUTE, false).nanosFor(Long.MAX_VALUE)).isGreaterThan(MINUTE);
    }
}
