package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReopenPauseTest {
    @Test
    void thePauseDoublesUpToAMinuteUntilTheMemberStaysOpen() {
        ReopenPause pause = new ReopenPause();

        assertThat(Stream.generate(() -> pause.after(Duration.ofSeconds(1)).toMillis())
                        .limit(11))
                .containsExactly(0L, 250L, 500L, 1000L, 2000L, 4000L, 8000L, 16_000L, 32_000L, 60_000L, 60_000L);
        assertThat(pause.after(Duration.ofMinutes(1))).isZero();
        assertThat(pause.after(Duration.ZERO)).hasMillis(250);
    }
}
