package io.binnacle.etcdbrctl.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 */1 * * *                  | 2026-01-01T10:00:00Z | 2026-01-01T11:00:00Z
        0 0 */3 * *                  | 2026-01-29T10:00:00Z | 2026-01-30T23:00:00Z
        5/20,7 * ? * *               | 2026-01-01T10:07:00Z | 2026-01-01T10:25:00Z
        0 9 * FEB mon-wed            | 2026-01-01T10:00:00Z | 2026-02-02T08:00:00Z
        0 9 13 * 5                   | 2026-01-10T10:00:00Z | 2026-01-13T08:00:00Z
        0 9 13 * 5                   | 2026-01-13T10:00:00Z | 2026-01-16T08:00:00Z
        0 1 29 2 *                   | 2096-03-01T00:00:00Z | 2104-02-29T00:00:00Z
        0 0 30 2 *                   | 2026-01-01T10:00:00Z | 9999-01-01T00:00:00Z
        @weekly                      | 2026-01-01T10:00:00Z | 2026-01-03T23:00:00Z
        @every 90s                   | 2026-01-01T10:00:00Z | 2026-01-01T10:01:30Z
        CRON_TZ=Asia/Tokyo 0 5 * * * | 2026-01-01T10:00:00Z | 2026-01-01T20:00:00Z
        # the clocks skip 02:30 in March and show it twice in October
        30 2 * * *                   | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z
        30 2 * * *                   | 2026-10-24T12:00:00Z | 2026-10-25T00:30:00Z
        30 2 * * *                   | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
        30 * * * *                   | 2026-10-25T00:30:00Z | 2026-10-25T01:30:00Z
        """)
    void theNextMomentFollowsTheLocalCalendar(String text, Instant after, Instant next) throws CommandFailure {
        assertThat(Schedule.parse(text, BERLIN).next(after)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                  | empty
        every hour          | expected exactly 5 fields, found 2: [every hour]
        61 * * * *          | end of range (61) above maximum (59): 61
        * * 0 * *           | below minimum (1)
        */0 * * * *         | step
        9-3 * * * *         | ends before
        1,,2 * * * *        | expected a value
        99999999999 * * * * | not a value
        @every -1s          | positive
        @every 5            | missing unit
        TZ=Mars @daily      | unknown time zone Mars
        TZ=UTC              | 5 fields
        """)
    void aBadScheduleIsExplained(String text, String why) {
        assertThatThrownBy(() -> Schedule.parse(text, BERLIN))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(why);
    }

    @Test
    void pausesGrowUpToTheLongest() {
        Backoff backoff = new Backoff(2, 3, 100_000_000_000L);
        assertThat(IntStream.rangeClosed(1, 4).mapToLong(failures -> backoff.nanos(failures) / 1_000_000_000))
                .containsExactly(1L, 2L, 4L, 100L);
        assertThat(new Backoff(Long.MAX_VALUE, 1000, 5).nanos(999)).isEqualTo(5);
    }
}
