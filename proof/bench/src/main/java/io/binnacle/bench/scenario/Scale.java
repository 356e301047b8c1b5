package io.binnacle.bench.scenario;

import io.binnacle.base.Check;
import java.util.concurrent.TimeUnit;

/**
 * The fraction of the full workload to run.
 *
 * @param part 1 for the full workload, which performance claims require; N for one Nth of the requests, keys and pauses
 */
public record Scale(int part) {

    /** The smallest scale. Rates and watcher counts are reduced too, and the measurements are meaningless. */
    public static final int QUICK_PART = 100;

    private static final int QUICK_RATE_PART = 10;

    /** Checks the range: 1 to {@value #QUICK_PART}. */
    public Scale {
        Check.that(part >= 1 && part <= QUICK_PART, "part must be between 1 and %d, got %d", QUICK_PART, part);
    }

    /** Scales a request or key count. */
    long count(long full) {
        return Math.max(20, full / part);
    }

    /** Scales a rate in requests per second. */
    int rate(int full) {
        return isQuick() ? Math.max(1, full / QUICK_RATE_PART) : full;
    }

    long millis(long full) {
        return Math.max(300, full / part);
    }

    /** Lets so many seconds of the full workload pass. */
    void pass(int seconds) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis(TimeUnit.SECONDS.toMillis(seconds)));
    }

    /** Whether this is just a smoke test. */
    boolean isQuick() {
        return part == QUICK_PART;
    }
}
