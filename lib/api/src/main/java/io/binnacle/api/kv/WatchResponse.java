package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;

/**
 * etcd's WatchResponse without the events, which come last and are appended by {@link Event#encodeField}.
 *
 * @param created whether this confirms a watcher's creation
 * @param compactRevision the compaction revision if the watcher requested a compacted revision, otherwise 0
 * @param fragment whether more events of the same revision follow
 */
public record WatchResponse(
        ResponseHeader header,
        long watchId,
        boolean created,
        boolean canceled,
        long compactRevision,
        String cancelReason,
        boolean fragment) {

    /** The number of the repeated field that holds the events. */
    public static final int EVENTS_FIELD = 11;

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.message(1, header.encodedLength());
        header.encode(to);
        to.unlessZero(2, watchId);
        to.unlessFalse(3, created);
        to.unlessFalse(4, canceled);
        to.unlessZero(5, compactRevision);
        to.unlessEmpty(6, cancelReason);
        to.unlessFalse(7, fragment);
        return to.take();
    }
}
