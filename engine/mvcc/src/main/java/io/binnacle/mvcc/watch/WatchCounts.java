package io.binnacle.mvcc.watch;

import io.binnacle.base.Histogram;
import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics on responses sent to watchers and the time, in seconds, that the transport took to accept them. Thread-safe.
 */
public final class WatchCounts {

    /** Events sent. */
    public final LongAdder events = new LongAdder();

    /** Send times of responses with events. */
    public final Histogram sends = Histogram.doubling(0.001, 14);

    /** Send times divided by the number of events. */
    public final Histogram sendsPerEvent = Histogram.doubling(0.001, 14);

    /** Send times of replies to client requests. */
    public final Histogram answers = Histogram.doubling(0.001, 14);

    /** Send times of progress notifications. */
    public final Histogram reports = Histogram.doubling(0.001, 14);

    void sent(int eventsSent, long nanos) {
        events.add(eventsSent);
        sends.observeNanos(nanos);
        sendsPerEvent.observeNanos(nanos / Math.max(1, eventsSent));
    }
}
