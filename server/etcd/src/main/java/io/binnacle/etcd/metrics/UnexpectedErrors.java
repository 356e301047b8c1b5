package io.binnacle.etcd.metrics;

import io.binnacle.base.metrics.Series;
import io.binnacle.io.Clock;
import io.binnacle.rpc.RequestFailure;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Records unexpected exceptions on event loops. Each one fails its request but not the process, so it is counted and
 * logged. Logging is limited to a few lines per minute, since a client that can trigger an error once can do so
 * repeatedly. Thread-safe.
 */
public final class UnexpectedErrors implements Consumer<Throwable>, Series.Family {

    private static final Logger LOG = LoggerFactory.getLogger(UnexpectedErrors.class);
    private static final long RECENT_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int LINES_MAX = 10; // per minute
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int FRAMES_MAX = 30; // a stack overflow has thousands, mostly identical
    private static final int PATH_CHARS_MAX = 200;

    private final Clock clock;
    private final Series series = new Series();
    private final LongAdder count = series.counter(
            "binnacle_unexpected_errors_total",
            "Unexpected errors that aborted a request or an event loop task. See the log for details.");
    private volatile long recentUntilNanos;
    private long minuteStartNanos; // guarded by this, as are the next two
    private int lines;
    private long untold;

    public UnexpectedErrors(Clock clock) {
        this.clock = clock;
        this.minuteStartNanos = clock.nanoTime();
        this.recentUntilNanos = minuteStartNanos;
        series.gauge(
                "binnacle_unexpected_errors_recent",
                "Whether there was such an error in the last hour.",
                () -> clock.nanoTime() - recentUntilNanos < 0 ? 1 : 0);
    }

    @Override
    public void write(StringBuilder out) {
        series.write(out);
    }

    @Override
    public void accept(Throwable thrown) {
        count.increment();
        recentUntilNanos = clock.nanoTime() + RECENT_NANOS;
        long leftOut = leftOut();
        if (leftOut < 0) return;
        boolean ofRequest = thrown instanceof RequestFailure;
        Throwable cause = ofRequest && thrown.getCause() != null ? thrown.getCause() : thrown;
        StackTraceElement[] stack = cause.getStackTrace();
        if (stack.length > FRAMES_MAX) cause.setStackTrace(Arrays.copyOf(stack, FRAMES_MAX));
        LoggingEventBuilder line = LOG.atError();
        if (thrown instanceof RequestFailure request) line = line.addKeyValue("path", shortened(request.path()));
        if (leftOut > 0) line = line.addKeyValue("left-out", leftOut);
        line.addKeyValue("error", cause.toString())
                .setCause(cause)
                .log(ofRequest ? "request failed with an unexpected error" : "unexpected error on an event loop");
    }

    private static String shortened(String path) {
        return path.length() <= PATH_CHARS_MAX ? path : path.substring(0, PATH_CHARS_MAX) + "...";
    }

    /** The number of errors suppressed since the last log line; -1 if this one should be suppressed too. */
    private synchronized long leftOut() {
        long now = clock.nanoTime();
        if (now - minuteStartNanos >= MINUTE_NANOS) {
            minuteStartNanos = now;
            lines = 0;
        }
        if (lines == LINES_MAX) {
            untold++;
            return -1;
        }
        lines++;
        long before = untold;
        untold = 0;
        return before;
    }
}
