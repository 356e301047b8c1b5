package io.binnacle.raft;

/** The result of reading a log range: the entries, or the reason they are unavailable. */
public sealed interface LogRead permits EntrySlice, LogRead.Missing {

    /** The reason a range is unavailable. */
    enum Missing implements LogRead {
        /** The range starts before the first index and is covered by a snapshot. */
        COMPACTED,
        /** The range ends after the last index. */
        UNAVAILABLE,
        /**
         * The range is stored but not in memory. The storage is fetching it, and the core retries after
         * {@link io.binnacle.raft.core.RaftNode#storageFetched()}.
         */
        PENDING
    }
}
