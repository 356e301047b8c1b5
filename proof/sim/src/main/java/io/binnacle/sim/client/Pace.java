package io.binnacle.sim.client;

import java.util.SplittableRandom;

/** How long a client pauses between a response and its next request. */
@FunctionalInterface
interface Pace {

    /** One request follows another after a random pause, up to a maximum. */
    static Pace steady(long nanosMax) {
        return (_, random) -> 1 + random.nextLong(nanosMax);
    }

    /** The length of a pause that starts at the given true time. */
    long pauseNanos(long nowNanos, SplittableRandom random);

    /**
     * Mostly idle, with short bursts of back-to-back requests, which are written, applied and reported in large
     * batches.
     */
    static Pace rushes(SplittableRandom chance) {
        long everyNanos = 8_000_000_000L + chance.nextLong(16_000_000_000L);
        long lastsNanos = 100_000_000L + chance.nextLong(700_000_000L);
        return (nowNanos, random) -> {
            long within = nowNanos % everyNanos;
            return within > everyNanos - lastsNanos
                    ? 1 + random.nextLong(4_000_000L)
                    : everyNanos - lastsNanos - within + random.nextLong(lastsNanos);
        };
    }
}
