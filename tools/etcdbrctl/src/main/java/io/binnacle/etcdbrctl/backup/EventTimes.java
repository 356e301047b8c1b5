package io.binnacle.etcdbrctl.backup;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Dates revisions. etcd keeps no times, so a revision gets the earliest time at which it was known to exist: when it
 * arrived or, if the watch is behind, when a read first found the cluster that far. Times decrease only when the
 * clock has stepped back: holding them would carry one wrong reading into all later changes. Not thread-safe.
 */
final class EventTimes {
    /** Further sightings are dropped, which only makes times later. */
    private static final int SIGHTINGS_MAX = 100_000;

    /** Smaller steps back are evened out. */
    private static final long STEP_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private record Sighting(long revision, long nanos) {}

    private final ArrayDeque<Sighting> sightings = new ArrayDeque<>();
    private long lastNanos;

    /** Notes that the revision existed at this time. */
    void sighted(long revision, long nanos) {
        boolean newer = sightings.isEmpty() || sightings.getLast().revision() < revision;
        if (newer && sightings.size() < SIGHTINGS_MAX) sightings.add(new Sighting(revision, nanos));
    }

    /** The time of the next revision. */
    long date(long revision, long arrivalNanos) {
        while (!sightings.isEmpty() && sightings.getFirst().revision() < revision) sightings.removeFirst();
        long known = sightings.isEmpty()
                ? arrivalNanos
                : Math.min(arrivalNanos, sightings.getFirst().nanos());
        if (known > lastNanos || lastNanos - known >= STEP_NANOS_MIN) lastNanos = known;
        return lastNanos;
    }
}
