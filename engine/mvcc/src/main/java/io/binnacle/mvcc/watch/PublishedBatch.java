package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.Event;
import io.binnacle.mvcc.EventBatch;
import java.util.List;

/**
 * A batch being delivered to the shards.
 *
 * @param batch contains at least one event
 * @param bytes its approximate memory footprint
 */
record PublishedBatch(EventBatch batch, long bytes) {

    private static final int EVENT_BYTES = 64;

    static PublishedBatch of(EventBatch batch) {
        List<Event> events = batch.events();
        long bytes = 0;
        for (int at = 0; at < events.size(); at++) {
            bytes += EVENT_BYTES + events.get(at).length();
        }
        return new PublishedBatch(batch, bytes);
    }
}
