package io.binnacle.etcd.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Samples rapidly repeating lines: for each level and message, the first hundred per second pass, then every hundredth.
 * As in etcd, messages are hashed to a fixed number of counters, so memory is bounded. Peers dial ten
 * times a second, so the very same warning about a peer passes only once in five seconds. Thread-safe.
 */
final class Sampling extends Filter<ILoggingEvent> {

    private static final int COUNTERS = 4_096;
    private static final int WARNINGS = 1_024;
    private static final long REPEAT_MILLIS = 5_000;
    private static final String PEERS = PeerAnswer.class.getPackageName();
    private static final int FIRST = 100;
    private static final int THEREAFTER = 100;
    private static final int COUNT_BITS = 24;
    private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;

    /** Each counter holds the second in its high bits and that second's line count in its low bits. */
    private final AtomicLongArray counters = new AtomicLongArray(COUNTERS);

    /** The hashes of the latest warnings about peers, each with its period. */
    private final AtomicLongArray warnings = new AtomicLongArray(WARNINGS);

    private boolean repeats(ILoggingEvent event) {
        if (!event.getLevel().equals(Level.WARN) || !event.getLoggerName().startsWith(PEERS)) return false;
        int hash = (event.getMessage() + event.getKeyValuePairs()).hashCode();
        long seen = ((event.getTimeStamp() / REPEAT_MILLIS) << Integer.SIZE) | Integer.toUnsignedLong(hash);
        return warnings.getAndSet(Math.floorMod(hash, WARNINGS), seen) == seen;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (repeats(event)) return FilterReply.DENY;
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
