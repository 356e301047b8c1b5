package io.binnacle.etcdbrctl.schedule;

import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * A cron line in a time zone. A time that daylight saving skips is due when the clocks jump. A time that occurs twice
 * is due only once, unless the line selects every hour.
 */
record Cron(CronField minutes, CronField hours, CronField days, CronField months, CronField weekdays, ZoneId zone)
        implements Schedule {
    static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");
    /** February 29 can be eight years away. */
    private static final int SEARCHED_DAYS_MAX = 8 * 366 + 2;

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> WEEKDAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    static Cron parse(String text, ZoneId zone) throws CommandFailure {
        String line = switch (text) {
            case "@yearly", "@annually" -> "0 0 1 1 *";
            case "@monthly" -> "0 0 1 * *";
            case "@weekly" -> "0 0 * * 0";
            case "@daily", "@midnight" -> "0 0 * * *";
            case "@hourly" -> "0 * * * *";
            default -> text;
        };
        String[] fields = line.split(" ", -1);
        if (fields.length != 5) {
            throw CommandFailure.of(1, "expected exactly 5 fields, found " + fields.length + ": [" + line + "]");
        }
        return new Cron(
                CronField.parse(fields[0], 0, 59, List.of()),
                CronField.parse(fields[1], 0, 23, List.of()),
                CronField.parse(fields[2], 1, 31, List.of()),
                CronField.parse(fields[3], 1, 12, MONTHS),
                CronField.parse(fields[4], 0, 6, WEEKDAYS),
                zone);
    }

    @Override
    public Instant next(Instant after) {
        LocalDate today = LocalDate.ofInstant(after, zone);
        for (int ahead = 0; ahead < SEARCHED_DAYS_MAX; ahead++) {
            LocalDate day = today.plusDays(ahead);
            Instant first = selects(day) ? first(day, after) : NEVER;
            if (first.isBefore(NEVER)) return first;
        }
        return NEVER;
    }

    /** If both the day of the month and the weekday are restricted, either suffices. */
    private boolean selects(LocalDate day) {
        boolean byDate = days.has(day.getDayOfMonth());
        boolean byWeekday = weekdays.has(day.getDayOfWeek().getValue() % 7);
        if (!months.has(day.getMonthValue())) return false;
        if (days.wildcard() || weekdays.wildcard()) return byDate && byWeekday;
        return byDate || byWeekday;
    }

    private Instant first(LocalDate day, Instant after) {
        Instant first = NEVER;
        for (int minute = 0; minute < 24 * 60; minute++) {
            if (!hours.has(minute / 60) || !minutes.has(minute % 60)) continue;
            for (Instant moment : moments(day.atTime(minute / 60, minute % 60))) {
                if (moment.isAfter(after) && moment.isBefore(first)) first = moment;
            }
        }
        return first;
    }

    private List<Instant> moments(LocalDateTime time) {
        List<Instant> all = zone.getRules().getValidOffsets(time).stream()
                .map(time::toInstant)
                .toList();
        if (hours.wildcard()) return all;
        return List.of(all.isEmpty() ? zone.getRules().getTransition(time).getInstant() : all.getFirst());
    }
}
