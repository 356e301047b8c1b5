package io.binnacle.mvcc;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRevision;

/** The state a read runs against: an immutable view, or a transaction that sees its own writes. Not thread-safe. */
sealed interface ReadState permits ViewReads, WriteTxn {

    /** The latest visible revision. */
    long revision();

    /** Revisions below this one are unreadable; -1 if the store was never compacted. */
    long compactRevision();

    /** The index; valid until the next write. */
    IndexView index();

    /** The encoded {@code KeyValue} stored under a revision. */
    Bytes load(KeyRevision revision);

    /**
     * Call for each key a read visits, so that a long read can yield to other work.
     *
     * @return false if the response is no longer wanted, in which case the read may stop at any point
     */
    boolean visited();
}
