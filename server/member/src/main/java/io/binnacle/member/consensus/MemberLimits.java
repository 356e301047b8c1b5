package io.binnacle.member.consensus;

import io.binnacle.base.Check;
import io.binnacle.mvcc.StoreLimits;

/**
 * Bounds that a member meets only under heavy loads; a simulator makes them small.
 *
 * @param store those of the store
 * @param logBatches batches that may wait for the log
 * @param applyLag entries by which commit may be ahead of apply before new requests are refused, as etcd does
 */
public record MemberLimits(StoreLimits store, int logBatches, long applyLag) {

    /** Those of production. */
    public static final MemberLimits DEFAULT = new MemberLimits(StoreLimits.DEFAULT, 256, 5000);

    /** Checks that work goes on within them. */
    public MemberLimits {
        Check.that(logBatches >= 4 && applyLag > 0, "limits of a member that cannot work");
    }
}
