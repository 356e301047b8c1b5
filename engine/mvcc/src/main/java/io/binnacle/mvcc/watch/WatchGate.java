package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** Who may watch what. On the loop. */
@FunctionalInterface
public interface WatchGate {

    /** Why [key, rangeEnd) may not be watched, as the client is told; null if it may. Asked for every new watcher. */
    @Nullable
    String refusal(Bytes key, Bytes rangeEnd);

    /**
     * The same for one that was let in. Asked before it hears of anything else once {@link WatchSource#rights} have
     * changed.
     */
    default @Nullable String withdrawal(Bytes key, Bytes rangeEnd) {
        return refusal(key, rangeEnd);
    }
}
