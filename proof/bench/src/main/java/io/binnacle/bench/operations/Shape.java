package io.binnacle.bench.operations;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The sizes of one run. They come from a seed, so that no code can be tuned to them.
 *
 * @param prefix that of the stored objects
 * @param keys how many there are, each with one update
 * @param listKeys those of a short list
 * @param pageKeys those of a page of a long list
 * @param inFlight the calls that a saturating client keeps open
 */
public record Shape(
        String prefix,
        int keys,
        int objectBytes,
        int smallBytes,
        int largeBytes,
        int listKeys,
        int pageKeys,
        int txnOps,
        int inFlight,
        int watchers) {

    /** Draws a shape, whose store has one {@code part} of the full number of keys. */
    public static Shape drawn(long seed, int part) {
        RandomGenerator random = new SplittableRandom(seed);
        return new Shape(
                "/registry/" + Long.toHexString(random.nextLong()).repeat(random.nextInt(1, 5)) + "/",
                random.nextInt(80_000, 120_000) / part,
                random.nextInt(800, 1_300),
                random.nextInt(50, 500),
                random.nextInt(500_000, 1_200_000),
                random.nextInt(50, 200),
                random.nextInt(300, 800),
                random.nextInt(20, 100),
                random.nextInt(200, 600),
                random.nextInt(700, 1_300));
    }

    /** The size of all objects' values. */
    long storedBytes() {
        return (long) keys * objectBytes;
    }
}
