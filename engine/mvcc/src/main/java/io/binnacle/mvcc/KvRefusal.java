package io.binnacle.mvcc;

/** The reason a key-value request was rejected. Nothing was changed. The service layer supplies the error messages. */
public enum KvRefusal {
    EMPTY_KEY,
    /** The request supplies a value but also asks to keep the old one. */
    VALUE_PROVIDED,
    /** The request supplies a lease but also asks to keep the old one. */
    LEASE_PROVIDED,
    INVALID_SORT_OPTION,
    TOO_MANY_OPS,
    /** A path of the transaction would put a key twice, or put and delete it. */
    DUPLICATE_KEY,
    /** The key whose value or lease is to be kept does not exist, or an operation of a transaction is not set. */
    KEY_NOT_FOUND,
    /** The lease to attach to does not exist. */
    LEASE_NOT_FOUND,
    /** The revision is older than the last compaction. */
    COMPACTED,
    /** The revision has not been written yet. */
    FUTURE_REVISION,
    /** The sorts of a read would not fit into their share of the heap. */
    NO_SORT_MEMORY,
    /** A range stream was asked to sort. */
    STREAM_SORT,
    /** A range stream was asked to filter by revision. */
    STREAM_FILTER
}
