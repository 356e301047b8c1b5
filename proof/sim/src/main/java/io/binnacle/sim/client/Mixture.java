package io.binnacle.sim.client;

import java.util.SplittableRandom;

/**
 * What clients of one cluster ask for, in parts of all their requests; the rest are transactions.
 *
 * @param puts single ones
 * @param reads ranges, streamed ones among them
 * @param deletes single ones and ranges
 * @param pauseNanosMax how long those rest that ask steadily
 * @param manyEvery one transaction of so many changes very many keys
 */
record Mixture(int puts, int reads, int deletes, long pauseNanosMax, int manyEvery) {

    static final int WHOLE = 100;

    /** Another for each cluster: now and then hardly anything but deletions, or reads, or transactions. */
    static Mixture draw(SplittableRandom random) {
        int puts = 5 + random.nextInt(40);
        int reads = 5 + random.nextInt(40);
        int deletes = random.nextInt(6) == 0
                ? 10 + random.nextInt(WHOLE - puts - reads - 10)
                : random.nextInt(WHOLE - puts - reads) / 2;
        return new Mixture(puts, reads, deletes, 80_000_000L << random.nextInt(4), 10 << random.nextInt(6));
    }
}
