package io.binnacle.raft;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's state as of an entry, replacing the log up to that entry.
 *
 * @param meta its position in the log
 * @param data opaque application data; null if the field is absent
 */
public record Snapshot(SnapshotMeta meta, @Nullable Bytes data) {

    /** The placeholder for a storage that has no snapshot. */
    public static final Snapshot EMPTY = new Snapshot(new SnapshotMeta(ConfState.EMPTY, 0, 0), null);

    /** Last entry it covers. */
    public long index() {
        return meta.index();
    }

    /** Term of that entry. */
    public long term() {
        return meta.term();
    }
}
