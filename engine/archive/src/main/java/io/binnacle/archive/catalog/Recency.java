package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures retention periods so that a step of the clock does not expire backups. A step forward looks like a
 * <em>silence</em>, a time in which nothing was stored, so each period is extended by its longest silence. Immutable.
 */
final class Recency {
    private final Instant now;

    /** The later of our time and the store's. An object that is dated after it was written with a fast clock. */
    private final Instant present;

    /** When anything was stored or seen until now, in ascending Unix seconds. */
    private final long[] activitySeconds;

    Recency(Catalog catalog, Instant now) {
        this.now = now;
        present = catalog.lastBaseArrival().isAfter(now) ? catalog.lastBaseArrival() : now;
        activitySeconds = catalog.line().stream()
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

    /** The longest silence that ends within the period, once the period has been extended by that silence. */
    Duration longestSilence(Duration period) {
        long longest = 0;
        long end = now.getEpochSecond();
        for (int i = activitySeconds.length - 1;
                i >= 0 && now.getEpochSecond() - end - longest < period.toSeconds();
                i--) {
            longest = Math.max(longest, end - activitySeconds[i]);
            end = activitySeconds[i];
        }
        return Duration.ofSeconds(longest);
    }

    /**
     * The last sound base from before {@code start}. A base that is dated earlier than its predecessor is skipped: the
     * clock had stepped back, and the base may be much younger than it seems.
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
