package io.binnacle.bench.load;

import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.AbstractHistogram;

/**
 * The result of a load.
 *
 * @param answered the number of successful requests
 * @param failed the number of requests that failed or got no response
 * @param nanos the time from the first request to the last response
 * @param latencies maps a percentile to the latency of successful requests in milliseconds; 100 gives the maximum
 * @param firstFailure the first failure's message; empty if nothing failed
 */
public record LoadResult(long answered, long failed, long nanos, DoubleUnaryOperator latencies, String firstFailure) {

    /** Wraps a histogram of nanoseconds, which must not be modified afterwards. */
    static DoubleUnaryOperator latencies(AbstractHistogram histogram) {
        return percent -> histogram.getTotalCount() == 0 ? Double.NaN : histogram.getValueAtPercentile(percent) / 1e6;
    }

    /** Successful requests per second. */
    public double perSecond() {
        return answered * 1e9 / nanos;
    }

    /** The latency in milliseconds at a percentile, where 100 is the longest; NaN if nothing was answered. */
    public double millis(double percent) {
        return latencies.applyAsDouble(percent);
    }
}
