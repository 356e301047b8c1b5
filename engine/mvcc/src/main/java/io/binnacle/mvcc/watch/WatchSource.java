package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.mvcc.MvccView;

/** The member state that watches depend on. Thread-safe. */
public interface WatchSource {

    /** Acquires the latest published view. The caller must release it. */
    MvccView hold();

    /** The revision of the newest published view. */
    long revision();

    /** A header with exactly this revision, even if it is 0. */
    ResponseHeader header(long revision);

    /** An identity token for the current watch permissions, replaced whenever they change. */
    Object rights();

    /** Whether a defragmentation is under way, which waits for old views. */
    boolean defragmenting();
}
