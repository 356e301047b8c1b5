package io.binnacle.bolt;

import java.util.SplittableRandom;

/** Random seeds for tests. The seed comes from {@code -Dtest.seed} or the clock, and is printed. */
final class Seeds {

    private Seeds() {}

    static long seed(String test) {
        long seed = Long.getLong("test.seed", System.nanoTime() & 0xffffff);
        System.out.println(test + " seed: -Dtest.seed=" + seed);
        return seed;
    }

    /** The number of rounds for a randomized test: {@code -Dtest.count}, or else its fast default. */
    static int count(int usual) {
        return Integer.getInteger("test.count", usual);
    }

    static SplittableRandom random(long seed) {
        return new SplittableRandom(seed);
    }
}
