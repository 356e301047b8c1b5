package io.binnacle.etcd.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Leaves out lines that repeat themselves too fast: of each level and message the first hundred of a second pass, then
 * every hundredth. Messages share a fixed number of counters by their hash, as in etcd, so memory does not grow. Any
 * thread.
 */
final class Sampling extends Filter<ILoggingEvent> {

    private static final int COUNTERS = 4_096;
    private static final int FIRST = 100;
    private static final int THEREAFTER = 100;
    private static final int COUNT_BITS = 24;
    private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;

    /** The second in the high bits, how many lines it had in the low ones. */
    private final AtomicLongArray counters = new AtomicLongArray(COUNTERS);

    @Override
    public FilterReply decide(ILoggingEvent event) {
        long second = event.getTimeStamp() / 1_000;
        int at = Math.floorMod(
                31 * event.getMessage().hashCode() + event.getLevel().toInt(), COUNTERS);
        long count = counters.updateAndGet(at, old -> {
                    if (old >>> COUNT_BITS != second) return (second << COUNT_BITS) | 1;
                    return (old & COUNT_MASK) == COUNT_MASK ? old : old + 1;
                })
                & COUNT_MASK;
        return count <= FIRST || (count - FIRST) % THEREAFTER == 0 ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
}
