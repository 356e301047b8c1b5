package io.binnacle.console.source;

import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change without its value.
 *
 * @param before the key as it was; null if the backups tell of the change, which do not say
 * @param timeMillis Unix time, or 0 if it is unknown
 */
public record Edit(
        long revision,
        ChangeLogEntry.Kind kind,
        Stat after,
        @Nullable Stat before,
        long timeMillis) {
    public Bytes key() {
        return after.key();
    }

    /** When it was made, if that is known. */
    public @Nullable Instant time() {
        return timeMillis == 0 ? null : Instant.ofEpochMilli(timeMillis);
    }
}
