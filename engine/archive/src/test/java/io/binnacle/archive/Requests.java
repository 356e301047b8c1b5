package io.binnacle.archive;

import io.binnacle.archive.catalog.Retention;

/** Requests for a retention, as flags would make them. */
public final class Requests {
    private Requests() {}

    /** A request that states everything. */
    public static RetentionRequest of(Retention retention, RetentionRequest.Caller caller) {
        return new RetentionRequest(
                caller, retention.policy(), retention.deltas(), retention.window(), retention.oldTimelines());
    }
}
