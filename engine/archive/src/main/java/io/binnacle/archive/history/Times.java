package io.binnacle.archive.history;

import io.binnacle.base.text.GoQuote;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a time as people and programs write it: a date and time with any usual spelling of a zone, a time of the last
 * 24 hours with its zone, Unix time, {@code now}, or {@code 10m ago}. It never guesses a zone.
 *
 * @param local this machine's zone, which decides first what an abbreviation means
 */
public record Times(Instant now, ZoneId local) {

    /** A text is no time, or could be several. The message says what to write instead. */
    public static class Unclear extends Exception {
        Unclear(String text, String flaw) {
            super(GoQuote.quote(text) + " " + flaw);
        }
    }

    /** A text does not even look like a time. */
    public static final class Unknown extends Unclear {
        Unknown(String text) {
            super(text, "is not " + EXAMPLES);
        }
    }

    public static final String EXAMPLES =
            "a time such as 2026-05-04T03:00:00Z, \"2026-05-04 05:00 +02:00\", @1777863600 or \"10m ago\"";

    private static final int TEXT_CHARS_MAX = 100;
    private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private static final String MONTH = "(?<month>" + MONTHS + ")[a-z]*\\.?";
    private static final String CLOCK = "(?<hour>\\d{1,2}):(?<minute>\\d\\d)"
            + "(?::(?<second>\\d\\d)(?<fraction>[.,]\\d+)?)?(?: ?(?<half>[ap])m\\b)?";
    private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?";
    private static final String ZONE = "(?<zone>.*)";
    private static final String DAY = "(?<day>\\d{1,2})";
    private static final String YEAR = "(?<year>\\d{4})";
    private static final String ISO_DATE = YEAR + "[-/](?<month>\\d\\d)[-/]" + DAY;

    private static final List<Pattern> LAYOUTS = List.of(
            pattern(WEEKDAY + ISO_DATE + "[t _]" + CLOCK + ZONE),
            pattern(ISO_DATE + "(?<zone>z?| [a-z].*)"),
            pattern(YEAR + "(?<month>\\d\\d)(?<day>\\d\\d)t(?<hour>\\d\\d)(?<minute>\\d\\d)(?<second>\\d\\d)?" + ZONE),
            pattern(WEEKDAY + DAY + "[ /-]" + MONTH + "[ /-]" + YEAR + ",?[ :]" + CLOCK + ZONE), // mail, HTTP, logs
            pattern(WEEKDAY + MONTH + " " + DAY + " " + CLOCK + " " + YEAR + ZONE), // git
            pattern(WEEKDAY + MONTH + " " + DAY + " " + CLOCK + ZONE + " " + YEAR), // date
            pattern(WEEKDAY + DAY + " " + MONTH + " " + CLOCK + ZONE + " " + YEAR),
            pattern(WEEKDAY + MONTH + " " + DAY + ",? " + YEAR + ",? " + CLOCK + ZONE),
            pattern(CLOCK + ZONE));

    private static final Pattern SECONDS = pattern("@?(\\d{9,10}(?:\\.\\d{1,9})?)");
    private static final Pattern MILLIS = pattern("@?(\\d{13})");

    /** A capital {@code M} is no unit here, because Grafana and others use it for months. */
    private static final String AMOUNT = "(\\d{1,9}(?:\\.\\d{1,9})?) ?"
            + "(s(?:ec(?:ond)?s?)?|(?-i:m)|min(?:ute)?s?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z]) ?";

    private static final Pattern AMOUNTS = pattern(AMOUNT);
    private static final Pattern AGO = pattern("(?:(?:now)?-)?(?:" + AMOUNT + ")+(?:ago)?");
    private static final Map<Character, Long> UNIT_SECONDS =
            Map.of('s', 1L, 'm', 60L, 'h', 3_600L, 'd', 86_400L, 'w', 604_800L);

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    public Instant parse(String text) throws Unclear {
        String plain = text.strip().replaceAll("[\\s\\p{Z}]+", " ");
        if (plain.length() > TEXT_CHARS_MAX) throw new Unknown(text);
        if (plain.equalsIgnoreCase("now")) return now;
        try {
            Matcher match = SECONDS.matcher(plain);
            if (match.matches()) return Instant.EPOCH.plusNanos(nanos(new BigDecimal(match.group(1))));
            if (match.usePattern(MILLIS).matches()) return Instant.ofEpochMilli(Long.parseLong(match.group(1)));
            if (match.usePattern(AGO).matches()) return now.minusNanos(nanos(sum(plain)));
            for (Pattern layout : LAYOUTS) {
                if (match.usePattern(layout).matches()) return resolve(text, match);
            }
        } catch (DateTimeException | ArithmeticException impossible) {
            throw new Unclear(text, "is not a possible time: " + impossible.getMessage());
        }
        throw new Unknown(text);
    }

    private static BigDecimal sum(String amounts) {
        return AMOUNTS.matcher(amounts.toLowerCase(Locale.ROOT))
                .results()
                .map(amount -> new BigDecimal(amount.group(1))
                        .multiply(BigDecimal.valueOf(
                                UNIT_SECONDS.getOrDefault(amount.group(2).charAt(0), 0L))))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static long nanos(BigDecimal seconds) {
        return seconds.movePointRight(9).toBigInteger().longValueExact();
    }

    private Instant resolve(String text, Matcher match) throws Unclear {
        String name = group(match, "zone", "").strip();
        LocalDate date = date(match);
        LocalTime clock = clock(match);
        if (name.isEmpty()) {
            LocalDateTime here = onDay(date, clock, local);
            String utc = written(onDay(date, clock, ZoneOffset.UTC), ZoneOffset.UTC);
            ZoneOffset offset = local.getRules().getOffset(here);
            throw new Unclear(
                    text,
                    "has no zone: write " + utc + " for UTC"
                            + (offset.equals(ZoneOffset.UTC)
                                    ? ", which is also this machine's zone"
                                    : ", or " + written(here, offset) + " for this machine's zone, " + local));
        }
        ZoneOffset own = Zones.inZone(name, local, onDay(date, clock, local));
        ZoneId zone = own == null ? Zones.find(name) : own;
        if (zone == null) {
            throw new Unclear(text, "has no zone that is known and unambiguous: write an offset, such as +02:00");
        }
        LocalDateTime time = onDay(date, clock, zone);
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() == 1) return time.toInstant(offsets.getFirst());
        if (offsets.isEmpty()) throw new Unclear(text, "was skipped when the clocks changed");
        throw new Unclear(
                text,
                "came twice when the clocks changed: write "
                        + offsets.stream().map(one -> written(time, one)).collect(Collectors.joining(" or ")));
    }

    /** Without a date, the last time that the clocks showed this. */
    private LocalDateTime onDay(@Nullable LocalDate date, LocalTime clock, ZoneId zone) {
        if (date != null) return date.atTime(clock);
        LocalDateTime present = LocalDateTime.ofInstant(now, zone);
        LocalDateTime today = present.with(clock);
        return today.isAfter(present) ? today.minusDays(1) : today;
    }

    private static String written(LocalDateTime time, ZoneOffset offset) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atOffset(offset));
    }

    private static @Nullable LocalDate date(Matcher match) {
        String month = group(match, "month", "").toLowerCase(Locale.ROOT);
        if (month.isEmpty()) return null;
        int named = List.of(MONTHS.split("\\|", -1)).indexOf(month);
        return LocalDate.of(
                number(match, "year"), named < 0 ? number(match, "month") : named + 1, number(match, "day"));
    }

    private static LocalTime clock(Matcher match) {
        int hour = number(match, "hour");
        String half = group(match, "half", "");
        if (!half.isEmpty() && hour <= 12) hour = hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
        BigDecimal fraction = new BigDecimal("0" + group(match, "fraction", "").replace(',', '.'));
        return LocalTime.of(hour, number(match, "minute"), number(match, "second"), (int) nanos(fraction));
    }

    private static int number(Matcher match, String name) {
        return Integer.parseInt(group(match, name, "0"));
    }

    private static String group(Matcher match, String name, String absent) {
        String found = match.pattern().namedGroups().containsKey(name) ? match.group(name) : null;
        return found == null ? absent : found;
    }
}
