package io.binnacle.mvcc.watch;

import io.binnacle.base.Histogram;
import java.util.concurrent.atomic.LongAdder;

/** What was sent to watchers, and how long the transport took to accept it, in seconds. Safe for all threads. */
public final class WatchCounts {

    private final LongAdder events = new LongAdder();
    private final Histogram sends = Histogram.doubling(0.001, 14);
    private final Histogram sendsPerEvent = Histogram.doubling(0.001, 14);
    private final Histogram answers = Histogram.doubling(0.001, 14);
    private final Histogram reports = Histogram.doubling(0.001, 14);

    void sent(int eventsSent, long nanos) {
        events.add(eventsSent);
        sends.observeNanos(nanos);
        sendsPerEvent.observeNanos(nanos / Math.max(1, eventsSent));
    }

    void answered(long nanos) {
        answers.observeNanos(nanos);
    }

    void reported(long nanos) {
        reports.observeNanos(nanos);
    }

    /** Events sent. */
    public long events() {
        return events.sum();
    }

    /** Responses with events. */
    public Histogram sends() {
        return sends;
    }

    /** The same, divided by the number of events. */
    public Histogram sendsPerEvent() {
        return sendsPerEvent;
    }

    /** Answers to requests of clients. */
    public Histogram answers() {
        return answers;
    }

    /** Progress reports. */
    public Histogram reports() {
        return reports;
    }
}
