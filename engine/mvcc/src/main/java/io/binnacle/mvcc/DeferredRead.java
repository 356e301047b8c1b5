package io.binnacle.mvcc;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;

/**
 * A read that a write has asked for, fixed to its point in the history so that any later view gives the same result.
 *
 * @param request names its revision. Its keys are copies, so that it does not keep the write's entry in memory
 * @param lastSub the last change of that revision that the read sees
 * @param liveKeys the keys in the range at that point, or {@link RangeRead#UNCOUNTED}
 * @param keysToVisit about how many keys it visits
 */
record DeferredRead(Range request, int lastSub, long liveKeys, long keysToVisit) {

    /** A range at the present place of a transaction. Takes logarithmic time. */
    static DeferredRead of(WriteTxn txn, Range request) {
        long keys = KvExecutor.keysToVisit(txn.index(), txn.revision(), request);
        if (request.revision() > 0 && request.revision() != txn.revision()) {
            return new DeferredRead(at(request, request.revision()), KeyRevision.ALL_SUBS, RangeRead.UNCOUNTED, keys);
        }
        long live = txn.index().countLive(KeyRange.of(request.key(), request.rangeEnd()));
        return new DeferredRead(at(request, txn.revision()), txn.lastSub(), live, keys);
    }

    /** The pairs that a put or a deletion has replaced, right after the given change. */
    static DeferredRead previous(Bytes key, Bytes rangeEnd, long revision, int lastSub, long keys) {
        Range all = new Range(key.compact(), rangeEnd.compact(), 0, revision, 0, 0, false, false, false, 0, 0, 0, 0);
        return new DeferredRead(all, lastSub, keys, keys);
    }

    long oldestRevision() {
        return RangeRead.oldestRevision(request.revision(), lastSub);
    }

    /** A plain read of the same values, except those that the transaction itself has written. */
    Range olderValues() {
        return at(request, oldestRevision());
    }

    private static Range at(Range request, long revision) {
        return request.with(request.key().compact(), request.rangeEnd().compact(), revision, request.serializable());
    }
}
