package io.binnacle.mvcc;

import io.binnacle.base.Check;
import io.binnacle.mvcc.index.KeyIndex;

/**
 * Bounds that only large stores and requests reach; a simulator makes them small. None of them changes what is
 * answered.
 *
 * @param leafKeys keys in a leaf of the index
 * @param turnChanges changes of one entry after which others take a turn: a few milliseconds of work; as many keys does
 *     a range deletion find before it deletes them
 * @param turnKeys keys that an entry reads after which they do, too
 * @param wholeBytes answers to reads up to this length are made at once; longer ones while the client drains
 */
public record StoreLimits(int leafKeys, int turnChanges, int turnKeys, int wholeBytes) {

    /** Those of production. */
    public static final StoreLimits DEFAULT = new StoreLimits(KeyIndex.LEAF_KEYS, 512, 4096, 64 << 10);

    /** Checks that work goes on within them. */
    public StoreLimits {
        Check.that(
                leafKeys >= 4 && turnChanges > 0 && turnKeys > 0 && wholeBytes >= 0,
                "limits of a store that cannot work");
    }
}
