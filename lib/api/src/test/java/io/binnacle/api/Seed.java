package io.binnacle.api;

import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * A test's random seed, printed so that a failure can be reproduced with {@code -Dtest.seed=}.
 *
 * @param value the seed
 */
public record Seed(long value) {

    /** The seed from the system property, or else one derived from the clock. */
    public static Seed of(String test) {
        Seed seed = new Seed(Long.getLong("test.seed", System.nanoTime() & 0xFFFFFF));
        System.out.println(test + ": -Dtest.seed=" + seed.value);
        return seed;
    }

    /** A generator that yields the same sequence for the same seed in every JVM. */
    public RandomGenerator random() {
        return new Random(value);
    }

    /** The number of cases to try: the {@code test.count} property, or else the given default. */
    public static int count(int usual) {
        return Integer.getInteger("test.count", usual);
    }
}
