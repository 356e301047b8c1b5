package io.binnacle.sim.world;

import io.binnacle.member.consensus.MemberLimits;
import io.binnacle.mvcc.StoreLimits;
import java.util.SplittableRandom;

/**
 * What a member does at a time and lets wait: in production so much that the few keys and clients here would never
 * reach it.
 *
 * @param member those of the member itself
 * @param loopKeys reads of up to so many keys stay on the event loops
 * @param uncommittedBytes what may wait for the database's disk
 * @param turnNanosMax time that passes at most between two turns that a large entry gives to others
 */
public record Bounds(MemberLimits member, int loopKeys, long uncommittedBytes, long turnNanosMax) {

    /** Those of production. */
    public static final Bounds WIDE = new Bounds(MemberLimits.DEFAULT, 10_000, 4 << 20, 4_000_000);

    /** Others for each life: no answer may depend on them. */
    static Bounds draw(SplittableRandom random) {
        if (random.nextInt(5) == 0) return WIDE;
        StoreLimits store = new StoreLimits(
                4 + random.nextInt(29), 2 << random.nextInt(9), 8 << random.nextInt(10), 1 << (10 + random.nextInt(7)));
        MemberLimits member = new MemberLimits(store, 8 << random.nextInt(6), 100L << random.nextInt(7));
        return new Bounds(
                member, 4 << random.nextInt(8), 64L << (10 + random.nextInt(7)), 1L << (10 + random.nextInt(11)));
    }
}
