package io.binnacle.io.sim;

import io.binnacle.io.Clock;

/**
 * One member's clock, derived from the simulation's true time. Monotonic time may run fast or slow but never backwards;
 * wall time may also jump. Confined to the simulator's thread.
 */
public final class SimClock implements Clock {

    private final SimTime time;
    /** The monotonic clock read {@code localBase} at true time {@code trueBase}. */
    private long trueBase;

    private long localBase;
    /** Local nanoseconds per true nanosecond. */
    private double rate = 1.0;
    /** Wall milliseconds at local zero. */
    private long wallBaseMillis;

    /** Creates a clock whose wall time starts at {@code wallMillis}. */
    public SimClock(SimTime time, long wallMillis) {
        this.time = time;
        this.trueBase = time.nanos();
        this.wallBaseMillis = wallMillis - nanoTime() / 1_000_000;
    }

    @Override
    public long nanoTime() {
        return localBase + (long) ((time.nanos() - trueBase) * rate);
    }

    @Override
    public long wallMillis() {
        return wallBaseMillis + nanoTime() / 1_000_000;
    }

    /** Makes the clock run faster (above 1) or slower (below 1) than true time. */
    public void drift(double localPerTrue) {
        if (!(localPerTrue > 0)) throw new IllegalArgumentException("rate " + localPerTrue);
        localBase = nanoTime();
        trueBase = time.nanos();
        rate = localPerTrue;
    }

    /** Steps the wall clock forward or backward. */
    public void jumpWall(long millis) {
        wallBaseMillis += millis;
    }

    /** The true time at which the monotonic clock reaches {@code localNanos}, or the current time if it already has. */
    public long trueNanosOf(long localNanos) {
        if (localNanos == Long.MAX_VALUE) return Long.MAX_VALUE;
        long ahead = localNanos - nanoTime();
        if (ahead <= 0) return time.nanos();
        return time.nanos() + (long) Math.ceil(ahead / rate) + 1; // plus one, so rounding never causes an early wake-up
    }
}
