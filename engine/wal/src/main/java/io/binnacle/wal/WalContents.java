package io.binnacle.wal;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a log after a snapshot.
 *
 * @param metadata identifies the log's owner; null if none of the segments read contained it
 * @param state the last hard state, or null
 * @param entries consecutive entries from the snapshot's index + 1, with later records replacing earlier ones; the tail
 *     may be uncommitted
 * @param lastIndex the index of the last entry or snapshot record
 */
public record WalContents(
        @Nullable Bytes metadata, @Nullable HardState state, List<Entry> entries, long lastIndex) {}
