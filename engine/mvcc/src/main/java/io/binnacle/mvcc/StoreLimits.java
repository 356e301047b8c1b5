package io.binnacle.mvcc;

import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;
import io.binnacle.mvcc.index.KeyIndex;

/**
 * Limits that only large stores and requests reach; the simulator lowers them. None of them affects responses.
 *
 * @param leafKeys keys per index leaf; an inner node has twice as many children, and the recent revisions of a key
 *     take up to three times as many bytes
 * @param turnChanges changes an entry makes before yielding to other work, a few milliseconds' worth; also the number
 *     of keys a range deletion collects before deleting them, and from which a deletion copies no key
 * @param turnKeys keys that an entry, a read, a hash or a compaction's trim visits before yielding; a start
 *     loads a quarter of them in one batch
 * @param wholeBytes read responses up to this size are built immediately; larger ones are built as the client consumes
 *     them
 * @param copiedBytes keys and values that the sorts of one request copy; they read further ones again
 */
public record StoreLimits(int leafKeys, int turnChanges, int turnKeys, int wholeBytes, long copiedBytes) {

    /** The production limits. */
    public static final StoreLimits DEFAULT =
            new StoreLimits(KeyIndex.LEAF_KEYS, 512, 4096, 64 << 10, Sort.copyBytesMax(HeapShares.PROCESS.sortBytes()));

    /** Checks that the limits allow progress. */
    public StoreLimits {
        Check.that(leafKeys >= 4 && turnChanges > 0 && turnKeys > 0 && wholeBytes >= 0, "invalid store limits");
    }

    /** The bytes of values that count as much as {@link #turnKeys}. */
    long turnBytes() {
        return turnKeys * 1024L;
    }
}
