package io.binnacle.etcdbrctl.schedule;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * A schedule with a fixed distance between its moments.
 *
 * @param seconds at least 1
 */
record Interval(long seconds) implements Schedule {
    static Interval parse(String text) throws CommandFailure {
        try {
            long nanos = GoDuration.parseWithDays(text);
            if (nanos <= 0) throw CommandFailure.of(1, "the interval must be positive");
            return new Interval(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(nanos)));
        } catch (GoNumbers.Malformed e) {
            throw CommandFailure.of(1, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Instant next(Instant after) {
        return after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(seconds);
    }
}
