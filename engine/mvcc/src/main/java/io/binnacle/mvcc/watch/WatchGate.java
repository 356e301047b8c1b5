package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** Authorizes watches. Called on the loop. */
@FunctionalInterface
public interface WatchGate {

    /**
     * Returns the reason to give the client if it may not watch [key, rangeEnd), or null if it may. Called for every
     * new watcher.
     */
    @Nullable
    String refusal(Bytes key, Bytes rangeEnd);

    /**
     * The same check for an existing watcher. After {@link WatchSource#rights} changes, it runs before anything else is
     * sent to that watcher.
     */
    default @Nullable String withdrawal(Bytes key, Bytes rangeEnd) {
        return refusal(key, rangeEnd);
    }
}
