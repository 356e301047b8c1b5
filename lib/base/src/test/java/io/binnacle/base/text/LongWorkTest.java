package io.binnacle.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LongWorkTest {
    private final List<String> reports = new ArrayList<>();
    private long seconds;
    private final LongWork work = new LongWork(() -> TimeUnit.SECONDS.toNanos(seconds), reports::add);

    @Test
    void progressIsReportedEveryTenSecondsAndNotBefore() {
        for (; seconds < 30; seconds++) work.reached(seconds * 150_000_000, 30_000_000_000L);

        assertThat(reports).containsExactly("1.5 GB of 30 GB (5%)", "3.0 GB of 30 GB (10%)");
    }

    @Test
    void anUnknownTotalIsLeftOut() {
        seconds = 10;
        work.reached(2_000_000, 0);

        assertThat(reports).containsExactly("2.0 MB");
    }
}
