package io.binnacle.sim.world;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * A running hash of all events, which must be equal for two runs of one seed. Optionally prints the trace line by line.
 */
public final class Trace {

    private static final long PRIME = 0x9E3779B97F4A7C15L;

    private final @Nullable PrintStream out;
    private long hash = 1;
    private long events;

    Trace(@Nullable PrintStream out) {
        this.out = out;
    }

    /** Records an event: its time, its kind, and two distinguishing numbers. */
    public void event(long nanos, int kind, long a, long b) {
        events++;
        hash = mix(mix(mix(mix(hash, nanos), kind), a), b);
    }

    /** Records a rare event that deserves its own line. */
    public void line(long nanos, String text) {
        event(nanos, -1, text.hashCode(), text.length()); // String.hashCode is specified, so it is the same everywhere
        if (out != null) out.printf("%10.6f %s%n", nanos / 1e9, text);
    }

    private static long mix(long hash, long value) {
        long mixed = (hash ^ value) * PRIME;
        return mixed ^ (mixed >>> 29);
    }

    /** The hash so far. */
    public long hash() {
        return hash;
    }

    /** The number of events so far. */
    public long events() {
        return events;
    }
}
