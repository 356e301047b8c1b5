package io.binnacle.raft;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's state as of an entry, replacing the log up to that entry.
 *
 * @param confState the configuration as of that entry
 * @param index the last entry covered
 * @param term the term of that entry
 * @param data opaque application data; null if the field is absent
 */
public record Snapshot(
        ConfState confState,
        long index,
        long term,
        @Nullable Bytes data) {

    /** The placeholder for a storage that has no snapshot. */
    public static final Snapshot EMPTY = new Snapshot(ConfState.EMPTY, 0, 0, null);
}
