package io.binnacle.console.source;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * When a cluster was seen at which revision. That bounds the time of each change, however late it arrives. The times
 * are the wall clock's, which goes on while the machine sleeps. Thread-safe.
 */
public final class RevisionClock {
    private static final int SIGHTINGS_MAX = 50_000;

    /** A change that may have been under way for longer is not dated by its arrival. */
    private static final Duration DELAY_MAX = Duration.ofSeconds(4);

    /** A stretch of time. */
    public record Interval(Instant from, Instant to) {}

    /** Each revision had been made by {@code from}, and the next one had not by {@code to}. */
    private final NavigableMap<Long, Interval> sightings = new TreeMap<>();

    synchronized void clear() {
        sightings.clear();
    }

    synchronized void saw(long revision, Instant asked, Instant answered) {
        sightings.merge(revision, new Interval(answered, asked), (old, _) -> new Interval(old.from, asked));
        if (sightings.size() > SIGHTINGS_MAX) sightings.pollFirstEntry();
    }

    /** Whether a revision that arrives now is known to have just been made. */
    synchronized boolean isFresh(long revision, Instant now) {
        var before = sightings.lowerEntry(revision);
        return before != null && now.isBefore(before.getValue().to.plus(DELAY_MAX));
    }

    /** Between which times a revision was made; null if that was before the first sighting. */
    synchronized @Nullable Interval bounds(long revision) {
        var before = sightings.lowerEntry(revision);
        var after = sightings.ceilingEntry(revision);
        if (before == null) return null;
        return new Interval(before.getValue().to, after == null ? Instant.now() : after.getValue().from);
    }

    /**
     * The newest revision at a time, by the sightings and the latest changes; 0 if they begin later. Throws if the next
     * change may have been made before or after that time.
     */
    synchronized long revisionAt(Instant time, List<Edit> edits) throws Problem {
        long found = madeBy(time, edits);
        Edit next = edits.stream()
                .filter(edit -> edit.revision() > found)
                .findFirst()
                .orElse(null);
        Interval gap = next == null || next.time() != null ? null : bounds(next.revision());
        if (found == 0 || gap == null || !gap.from.isBefore(time)) return found;
        throw new Problem(
                Problem.Kind.CONFLICT,
                "the console was out of touch at that time, and keys changed after revision " + found
                        + ": give a revision");
    }

    /** The newest revision that is known to have been made by a time, or 0. */
    synchronized long madeBy(Instant time, List<Edit> edits) {
        for (Edit edit : edits.reversed()) {
            Instant made = edit.time();
            if (made != null && !made.isAfter(time)) return Math.max(seenBy(time), edit.revision());
        }
        return seenBy(time);
    }

    private long seenBy(Instant time) {
        for (var sighting : sightings.descendingMap().entrySet()) {
            if (!sighting.getValue().from.isAfter(time)) return sighting.getKey();
        }
        return 0;
    }

    /** The first revision that was seen after a time, or the largest number. */
    synchronized long seenAfter(Instant time) {
        for (var sighting : sightings.entrySet()) {
            if (sighting.getValue().to.isAfter(time)) return sighting.getKey();
        }
        return Long.MAX_VALUE;
    }
}
