package io.binnacle.etcdbrctl.schedule;

import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cron line in a time zone. A time that daylight saving skips is due when the clocks jump. A time that occurs twice
 * is due only once, unless the line selects every hour.
 */
record Cron(Field minutes, Field hours, Field days, Field months, Field weekdays, ZoneId zone) implements Schedule {
    /**
     * The values that one field of a cron line selects.
     *
     * @param bits bit n is set if n is selected
     * @param wildcard whether the field was left open with {@code *} or {@code ?}
     */
    record Field(long bits, boolean wildcard) {
        private static final Pattern RANGE = Pattern.compile("(?:[*?]|(\\w+)(?:-(\\w+))?)(?:/(\\w+))?");

        /** Parses a list of ranges. The names stand for the values from {@code min} on. */
        static Field parse(String text, int min, int max, List<String> names) throws CommandFailure {
            long bits = 0;
            boolean wildcard = false;
            for (String part : text.split(",", -1)) {
                Matcher range = RANGE.matcher(part);
                if (!range.matches()) throw refusal("expected a value, a range or *", text);
                boolean open = range.group(1) == null;
                boolean stepped = range.group(3) != null;
                int from = open ? min : value(range.group(1), min, names);
                int to = open || stepped ? max : from;
                if (range.group(2) != null) to = value(range.group(2), min, names);
                int step = stepped ? value(range.group(3), 0, List.of()) : 1;
                if (from < min) throw refusal("beginning of range (" + from + ") below minimum (" + min + ")", part);
                if (to > max) throw refusal("end of range (" + to + ") above maximum (" + max + ")", part);
                if (from > to) throw refusal("the range ends before it begins", part);
                if (step == 0) throw refusal("the step must be positive", part);
                for (int value = from; value <= to; value += step) bits |= 1L << value;
                wildcard |= open && step == 1;
            }
            return new Field(bits, wildcard);
        }

        private static int value(String word, int min, List<String> names) throws CommandFailure {
            int named = names.indexOf(word.toLowerCase(Locale.ROOT));
            if (named >= 0) return min + named;
            if (!word.matches("[0-9]{1,9}")) throw refusal("not a value of this field", word);
            return Integer.parseInt(word);
        }

        private static CommandFailure refusal(String why, String text) {
            return CommandFailure.of(1, why + ": " + text);
        }

        boolean has(int value) {
            return (bits >>> value & 1) != 0;
        }
    }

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
                Field.parse(fields[0], 0, 59, List.of()),
                Field.parse(fields[1], 0, 23, List.of()),
                Field.parse(fields[2], 1, 31, List.of()),
                Field.parse(fields[3], 1, 12, MONTHS),
                Field.parse(fields[4], 0, 6, WEEKDAYS),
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
