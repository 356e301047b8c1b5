package io.binnacle.sim.client;

import java.util.SplittableRandom;

/**
 * The request mix for one cluster's clients, as shares of all requests. The remainder are transactions.
 *
 * @param puts the share of single puts
 * @param reads the share of range reads, including streamed ones
 * @param deletes the share of single-key and range deletes
 * @param pauseNanosMax the maximum pause for steadily paced clients
 * @param manyEvery one in this many transactions changes a very large number of keys
 */
record Mixture(int puts, int reads, int deletes, long pauseNanosMax, int manyEvery) {

    static final int WHOLE = 100;

    /** Picks a random mix for a cluster, occasionally almost all deletes, reads or transactions. */
    static Mixture draw(SplittableRandom random) {
        int puts = 5 + random.nextInt(40);
        int reads = 5 + random.nextInt(40);
        int deletes = random.nextInt(6) == 0
                ? 10 + random.nextInt(WHOLE - puts - reads - 10)
                : random.nextInt(WHOLE - puts - reads) / 2;
        return new Mixture(puts, reads, deletes, 80_000_000L << random.nextInt(4), 10 << random.nextInt(6));
    }

    /** The same shares at a slow pace, with few large transactions. */
    Mixture lean() {
        return new Mixture(puts, reads, deletes, 500_000_000L, 10 * manyEvery);
    }
}
