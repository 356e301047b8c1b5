package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Item;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an operator wants to keep. {@link Selection} adds what safety demands.
 *
 * @param policy which bases to keep
 * @param deltas how far back every revision stays restorable
 * @param window the same, but keeping every base too, and with them each change of users and roles
 * @param oldTimelines how long a timeline is treated as if no other had followed it
 */
public record Retention(Policy policy, Duration deltas, Duration window, Duration oldTimelines) {

    /** A calendar period in UTC. Weeks begin on Monday. */
    public enum Period {
        /** An hour. */
        HOURLY,
        /** A day. */
        DAILY,
        /** A week. */
        WEEKLY,
        /** A month. */
        MONTHLY,
        /** A year. */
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

    /** A rule for bases. */
    public sealed interface Policy {
        /** Those to keep of the bases, which come newest first, each with the reason. */
        Map<Item, String> keep(List<Item> bases, Instant now);
    }

    /** All of this hour, then the last of each hour today, of each of seven days, and of each of four more weeks. */
    public record Exponential() implements Policy {
        private static final int DAYS = 7;
        private static final int WEEKS = 5;

        @Override
        public Map<Item, String> keep(List<Item> bases, Instant now) {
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

    /** A number of the newest. */
    public record LimitBased(long count) implements Policy {
        @Override
        public Map<Item, String> keep(List<Item> bases, Instant now) {
            return bases.stream().limit(count).collect(Collectors.toMap(base -> base, _ -> "newest " + count));
        }
    }

    /** The last of each of a number of periods. Periods without a base do not count, so an outage deletes nothing. */
    public record Periodic(Map<Period, Long> counts) implements Policy {
        @Override
        public Map<Item, String> keep(List<Item> bases, Instant now) {
            Map<Item, String> kept = new HashMap<>();
            for (Period period : Period.values()) {
                Set<Long> filled = new HashSet<>();
                for (Item base : bases) {
                    if (filled.size() < counts.getOrDefault(period, 0L) && filled.add(period.index(base.time()))) {
                        kept.merge(base, period.word(), (one, other) -> one + ", " + other);
                    }
                }
            }
            return kept;
        }
    }
}
