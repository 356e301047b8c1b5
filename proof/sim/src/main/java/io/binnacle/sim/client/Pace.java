package io.binnacle.sim.client;

import java.util.SplittableRandom;

/** How long a client rests between an answer and its next request. */
@FunctionalInterface
interface Pace {

    /** One request follows another after a random pause, up to a maximum. */
    static Pace steady(long nanosMax) {
        return (_, random) -> 1 + random.nextLong(nanosMax);
    }

    /** From now, at this true time. */
    long pauseNanos(long nowNanos, SplittableRandom random);

    /**
     * Nothing for most of the time, then a short while without rest: what comes in a rush is written, applied and told
     * in large batches.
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
