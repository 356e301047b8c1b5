package io.binnacle.base;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/** Counts observations in buckets by upper bound. Thread-safe and contention-free; recording does not allocate. */
public final class Histogram {

    private static final double NANOS_PER_SECOND = 1e9;

    private final double[] bounds;
    private final LongAdder[] counts;
    private final DoubleAdder sum = new DoubleAdder();

    /** Creates a histogram with ascending upper bounds. Values above the last bound are counted too. */
    public Histogram(double... bounds) {
        this.bounds = bounds.clone();
        this.counts = new LongAdder[bounds.length + 1];
        for (int at = 0; at < counts.length; at++) counts[at] = new LongAdder();
    }

    /** Creates a histogram in which each bound is twice the previous one. */
    public static Histogram doubling(double first, int count) {
        double[] bounds = new double[count];
        for (int at = 0; at < count; at++) bounds[at] = Math.scalb(first, at);
        return new Histogram(bounds);
    }

    /** Records a value, in the same unit as the bounds. */
    public void observe(double value) {
        int at = 0;
        while (at < bounds.length && value > bounds[at]) at++;
        counts[at].increment();
        sum.add(value);
    }

    /** Records a duration in nanoseconds, for a histogram whose bounds are in seconds. */
    public void observeNanos(long nanos) {
        observe(nanos / NANOS_PER_SECOND);
    }

    public int bounds() {
        return bounds.length;
    }

    /** The upper bound of a bucket; infinity for the overflow bucket. */
    public double bound(int at) {
        return at < bounds.length ? bounds[at] : Double.POSITIVE_INFINITY;
    }

    /** The number of observations in a bucket, indexed from 0 to {@link #bounds}. */
    public long count(int at) {
        return counts[at].sum();
    }

    public double sum() {
        return sum.sum();
    }
}
