package io.binnacle.mvcc;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a request. */
public sealed interface Outcome {

    /**
     * The request was executed.
     *
     * @param body the response fields after the header; must be closed
     * @param events the changes, for watchers; empty for reads
     * @param answer if not null, the response to a write that lists stored pairs, and {@code body} is empty
     */
    record Done(
            long headerRevision,
            ResponseBody body,
            EventBatch events,
            @Nullable WriteAnswer answer) implements Outcome {

        /** The result of a request that changed nothing. */
        static Done read(long headerRevision, ResponseBody body) {
            return new Done(headerRevision, body, new EventBatch(headerRevision, List.of()), null);
        }
    }

    /** The request was rejected and nothing changed. */
    record Refused(KvRefusal why) implements Outcome {}
}
