package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells what is recent although clocks step. A step forward looks like a time without backups, so the longest such
 * silence does not count towards a period. Immutable.
 */
final class Recency {
    private final Instant now;

    /** Later times come from a clock that was ahead. This clock may be behind, so the store's has a say. */
    private final Instant present;

    /** When anything was stored or seen until now, in ascending Unix seconds. */
    private final long[] signs;

    Recency(Catalog catalog, Instant now) {
        this.now = now;
        present = catalog.lastBaseArrival().isAfter(now) ? catalog.lastBaseArrival() : now;
        signs = catalog.timelines().stream()
                .flatMap(timeline -> Stream.concat(
                        Stream.concat(timeline.bases().stream(), timeline.deltas().stream())
                                .map(Item::time),
                        timeline.seen().stream().map(Fact.Seen::time)))
                .filter(time -> !time.isAfter(now))
                .mapToLong(Instant::getEpochSecond)
                .sorted()
                .toArray();
    }

    Instant now() {
        return now;
    }

    /** The beginning of the period that ends now. */
    Instant start(Duration period) {
        return now.minus(period).minus(longestSilence(period));
    }

    /** The longest silence that ends within the period, if that is lengthened by it. */
    Duration longestSilence(Duration period) {
        long longest = 0;
        long end = now.getEpochSecond();
        for (int i = signs.length - 1; i >= 0 && now.getEpochSecond() - end - longest < period.toSeconds(); i--) {
            longest = Math.max(longest, end - signs[i]);
            end = signs[i];
        }
        return Duration.ofSeconds(longest);
    }

    /**
     * The last base from before a time. One that is dated earlier than what precedes it was dated by a clock that had
     * stepped back, and may be much younger.
     */
    @Nullable
    Item anchor(Timeline timeline, Instant start, Predicate<Item> sound) {
        Item anchor = null;
        Instant latestBase = Instant.MIN;
        for (Item item : timeline.items()) {
            Instant time = item.time();
            if (time.isAfter(present)) continue;
            if (time.isAfter(start)) break;
            if (!item.name().base() || time.isBefore(latestBase)) continue;
            latestBase = time;
            if (sound.test(item)) anchor = item;
        }
        return anchor;
    }
}
