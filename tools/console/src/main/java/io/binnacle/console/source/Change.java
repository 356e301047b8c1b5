package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change with its value.
 *
 * @param pair the key as written; of a deletion only the key and the revision
 * @param time null if it is unknown
 */
public record Change(
        ChangeLogEntry.Kind kind, KeyValue pair, @Nullable Instant time) {
    public long revision() {
        return pair.modRevision();
    }

    public Bytes key() {
        return pair.key();
    }

    public boolean deleted() {
        return kind == ChangeLogEntry.Kind.DELETED;
    }

    /** The change without its value. */
    public Edit edit(@Nullable Stat before) {
        Stat after = deleted() ? Stat.absent(key()) : Stat.of(pair);
        return new Edit(revision(), kind, after, before, time == null ? 0 : time.toEpochMilli());
    }
}
