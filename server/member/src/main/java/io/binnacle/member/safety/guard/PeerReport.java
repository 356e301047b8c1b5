package io.binnacle.member.safety.guard;

import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.health.LogEnd;
import java.io.IOException;

/**
 * What a member tells its peers on {@link ProgressRoute}.
 *
 * @param stale whether it runs on a copy or on a disk that was rolled back, and has not caught up
 * @param starting whether it has not served since it started
 * @param restore see {@link GuardFile#restore}
 */
record PeerReport(
        AppliedIndexes progress, boolean stale, boolean starting, long restore, long restoredRevision, LogEnd log) {

    /** Stands for etcd, which has no such route. */
    static final PeerReport NONE = new PeerReport(AppliedIndexes.NONE, false, false, 0, 0, LogEnd.NONE);

    static PeerReport of(Json json) throws IOException {
        return new PeerReport(
                AppliedIndexes.of(json),
                json.get("copy").isTrue(),
                json.get("starting").isTrue(),
                json.wholeOrZero("restore"),
                json.wholeOrZero("restoredRevision"),
                new LogEnd(json.wholeOrZero("lastTerm"), json.wholeOrZero("lastIndex")));
    }

    JsonObject addTo(JsonObject json) {
        return progress.addTo(json)
                .put("copy", stale)
                .put("starting", starting)
                .put("restore", restore)
                .put("restoredRevision", restoredRevision)
                .put("lastTerm", log.term())
                .put("lastIndex", log.index());
    }
}
