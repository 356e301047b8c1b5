package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Item;
import io.binnacle.base.text.GoDuration;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an operator wants to keep. {@link PruneSelection} adds what safety demands.
 *
 * @param policy which bases to keep
 * @param deltas how far back every revision stays restorable
 * @param window the same, but keeping every base too
 * @param oldTimelines how long a timeline is treated as if no other had followed it
 */
public record Retention(Policy policy, Duration deltas, Duration window, Duration oldTimelines) {

    /** What an archive keeps until it is told otherwise. */
    public static final Retention DEFAULT =
            new Retention(Policy.EXPONENTIAL, Duration.ofHours(24), Duration.ZERO, Duration.ofDays(7));

    /** Reads what {@link #encoded} wrote; null for anything else. */
    static @Nullable Retention parse(List<String> parts) {
        Policy policy = Policy.parse(parts.getFirst());
        if (policy == null) return null;
        try {
            return new Retention(
                    policy, Duration.parse(parts.get(1)), Duration.parse(parts.get(2)), Duration.parse(parts.get(3)));
        } catch (DateTimeParseException unreadable) {
            return null;
        }
    }

    List<String> encoded() {
        return List.of(policy.encoded(), deltas.toString(), window.toString(), oldTimelines.toString());
    }

    /** A calendar period in UTC. Weeks begin on Monday. */
    public enum Period {
        HOURLY,
        DAILY,
        WEEKLY,
        MONTHLY,
        YEARLY;

        /** The name in flags and reports. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        long index(Instant time) {
            LocalDate day = LocalDate.ofInstant(time, ZoneOffset.UTC);
            return switch (this) {
                case HOURLY -> ChronoUnit.HOURS.between(Instant.EPOCH, time);
                case DAILY -> day.toEpochDay();
                case WEEKLY -> Math.floorDiv(day.with(DayOfWeek.MONDAY).toEpochDay(), 7);
                case MONTHLY -> day.getYear() * 12L + day.getMonthValue();
                case YEARLY -> day.getYear();
            };
        }
    }

    /**
     * The rules for bases. A base stays if any of them keeps it.
     *
     * @param exponential all of this hour, then the last of each hour today, of seven days, and of four more weeks
     * @param newest a number of the newest
     * @param counts the last of each of a number of periods; those without a base do not count
     */
    public record Policy(boolean exponential, long newest, Map<Period, Long> counts) {
        public static final Policy EXPONENTIAL = new Policy(true, 0, Map.of());

        private static final int DAYS = 7;
        private static final int WEEKS = 5;
        private static final String THINNING = "exponential";
        private static final String NEWEST = "newest";
        private static final Pattern RULE = Pattern.compile("([a-z]+):([1-9]\\d{0,18})");

        /** The policy {@code LimitBased}. */
        public static Policy limit(long newest) {
            return new Policy(false, newest, Map.of());
        }

        public static Policy periodic(Map<Period, Long> counts) {
            return new Policy(false, 0, Map.copyOf(counts));
        }

        /** Reads what {@link #encoded} wrote; null for any other text. */
        static @Nullable Policy parse(String text) {
            Map<String, Long> rules = new HashMap<>();
            for (String word : text.split(",", -1)) {
                Matcher rule = RULE.matcher(word);
                // A count that overflows turns negative, and fails the comparison with the text below.
                if (rule.matches()) rules.put(rule.group(1), Long.parseUnsignedLong(rule.group(2)));
            }
            Map<Period, Long> counts = new EnumMap<>(Period.class);
            for (Period period : Period.values()) counts.compute(period, (key, old) -> rules.get(period.word()));
            Policy policy = new Policy(text.startsWith(THINNING), rules.getOrDefault(NEWEST, 0L), Map.copyOf(counts));
            return !text.isEmpty() && policy.encoded().equals(text) ? policy : null;
        }

        String encoded() {
            StringJoiner rules = new StringJoiner(",");
            if (exponential) rules.add(THINNING);
            if (newest > 0) rules.add(NEWEST + ":" + newest);
            new TreeMap<>(counts).forEach((period, count) -> rules.add(period.word() + ":" + count));
            return rules.toString();
        }

        Policy widened(Policy other) {
            Map<Period, Long> both = new HashMap<>(counts);
            other.counts.forEach((period, count) -> both.merge(period, count, Math::max));
            return new Policy(exponential || other.exponential, Math.max(newest, other.newest), Map.copyOf(both));
        }

        /** Those to keep of the bases, which come newest first, each with the reason. */
        Map<Item, String> keep(List<Item> bases, Instant now) {
            Map<Item, String> kept = exponential ? thinned(bases, now) : new HashMap<>();
            bases.stream().limit(newest).forEach(base -> kept.putIfAbsent(base, "newest " + newest));
            for (Period period : Period.values()) {
                Set<Long> filled = new HashSet<>();
                for (Item base : bases) {
                    if (filled.size() < counts.getOrDefault(period, 0L) && filled.add(period.index(base.time()))) {
                        kept.merge(base, period.word(), (one, other) -> one.equals(other) ? one : one + ", " + other);
                    }
                }
            }
            return kept;
        }

        private static Map<Item, String> thinned(List<Item> bases, Instant now) {
            Map<Item, String> kept = new HashMap<>();
            Set<String> filled = new HashSet<>();
            for (Item base : bases) {
                long days = age(Period.DAILY, base, now);
                Period period = days == 0 ? Period.HOURLY : days <= DAYS ? Period.DAILY : Period.WEEKLY;
                if (age(Period.HOURLY, base, now) <= 0) {
                    kept.put(base, "this hour");
                } else if (age(Period.WEEKLY, base, now) <= WEEKS
                        && filled.add(period.word() + age(period, base, now))) {
                    kept.put(base, period.word());
                }
            }
            return kept;
        }

        private static long age(Period period, Item base, Instant now) {
            return period.index(now) - period.index(base.time());
        }
    }

    /** Rules that keep all that either of the two keeps. */
    public Retention widened(Retention other) {
        return new Retention(
                policy.widened(other.policy),
                longer(deltas, other.deltas),
                longer(window, other.window),
                longer(oldTimelines, other.oldTimelines));
    }

    /** How far back every moment can be had. */
    public Duration reach() {
        return longer(deltas, window);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    @Override
    public String toString() {
        return "every moment for " + GoDuration.format(reach().toNanos())
                + (window.isZero() ? "" : ", every base for " + GoDuration.format(window.toNanos()))
                + ", bases by " + policy.encoded() + ", old timelines for " + GoDuration.format(oldTimelines.toNanos());
    }
}
