package io.binnacle.base;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts observations by upper bound. Safe for all threads and free of contention; an observation allocates nothing.
 */
public final class Histogram {

    private static final double NANOS_PER_SECOND = 1e9;

    private final double[] bounds;
    private final LongAdder[] counts;
    private final DoubleAdder sum = new DoubleAdder();

    /** With ascending upper bounds; what is above the last one is counted, too. */
    public Histogram(double... bounds) {
        this.bounds = bounds.clone();
        this.counts = new LongAdder[bounds.length + 1];
        for (int at = 0; at < counts.length; at++) counts[at] = new LongAdder();
    }

    /** A series of bounds, each twice the one before. */
    public static Histogram doubling(double first, int count) {
        double[] bounds = new double[count];
        for (int at = 0; at < count; at++) bounds[at] = Math.scalb(first, at);
        return new Histogram(bounds);
    }

    /** One observation, in the unit of the bounds. */
    public void observe(double value) {
        int at = 0;
        while (at < bounds.length && value > bounds[at]) at++;
        counts[at].increment();
        sum.add(value);
    }

    /** One observation of nanoseconds where the bounds are seconds. */
    public void observeNanos(long nanos) {
        observe(nanos / NANOS_PER_SECOND);
    }

    /** How many bounds there are. */
    public int bounds() {
        return bounds.length;
    }

    /** The upper bound of a bucket, infinite for the one behind the last. */
    public double bound(int at) {
        return at < bounds.length ? bounds[at] : Double.POSITIVE_INFINITY;
    }

    /** Observations in a bucket, 0 to {@link #bounds}. */
    public long count(int at) {
        return counts[at].sum();
    }

    /** The sum of all observations. */
    public double sum() {
        return sum.sum();
    }
}
