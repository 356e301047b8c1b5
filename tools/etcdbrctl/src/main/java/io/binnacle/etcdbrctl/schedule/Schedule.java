package io.binnacle.etcdbrctl.schedule;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Recurring moments: five cron fields, a name such as {@code @daily}, or {@code @every 90s}. */
public sealed interface Schedule permits Cron, Schedule.Interval {
    /** A schedule that repeats after a fixed number of seconds, at least one. */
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

    /** The first moment later than the given one; millennia away for a date that never comes, such as February 30. */
    Instant next(Instant after);

    /** Whether no moment will ever follow. */
    default boolean endsBy(Instant time) {
        return next(time).equals(Cron.NEVER);
    }

    /** Reads a flag. Local time is that of the variable {@code TZ}, or else the system's. */
    static Schedule read(Invocation call, String flag) throws CommandFailure {
        String named = call.console().environment().getOrDefault("TZ", "");
        ZoneId local = ZoneId.getAvailableZoneIds().contains(named) ? ZoneId.of(named) : ZoneId.systemDefault();
        String text = call.flags().string(flag);
        try {
            return parse(text, local);
        } catch (CommandFailure e) {
            throw CommandFailure.of(
                    1,
                    "--" + flag + " " + GoQuote.quote(text) + ": " + e.getMessage()
                            + "; write a schedule such as \"0 */6 * * *\", \"@daily\" or \"@every 90m\"");
        }
    }

    /** Parses a schedule, which may start with {@code CRON_TZ=Zone} or {@code TZ=Zone}. */
    static Schedule parse(String text, ZoneId local) throws CommandFailure {
        List<String> words = List.of(text.strip().split("\\s+", -1));
        if (!String.join("", words).matches("\\p{Graph}+")) {
            throw CommandFailure.of(1, text.isBlank() ? "it is empty" : "it holds unexpected characters");
        }
        ZoneId zone = local;
        String first = words.getFirst();
        if (first.startsWith("CRON_TZ=") || first.startsWith("TZ=")) {
            zone = zone(first.substring(first.indexOf('=') + 1), local);
            words = words.subList(1, words.size());
        }
        if (words.size() == 2 && words.getFirst().equals("@every")) return Interval.parse(words.getLast());
        return Cron.parse(String.join(" ", words), zone);
    }

    private static ZoneId zone(String name, ZoneId local) throws CommandFailure {
        try {
            return name.equals("Local") ? local : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw CommandFailure.of(1, "unknown time zone " + name);
        }
    }
}
