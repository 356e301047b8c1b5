package io.binnacle.sim.world;

import io.binnacle.io.sim.SimTime;
import java.io.PrintStream;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Virtual time and the event queue, driven by one seed. */
public final class World {

    /** A scheduled event. Events due at the same time run in scheduling order. */
    private record Event(long dueNanos, long number, Runnable work) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** A hundred times what a busy cluster needs. */
    private static final int EVENTS_PER_SECOND_MAX = 400_000;

    private final long seed;
    private final SimTime time = new SimTime();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Trace trace;
    private long made;
    private long busySecond;
    private int busyEvents;

    /** Creates an empty world. Events are printed to {@code out} unless it is null. */
    public World(long seed, @Nullable PrintStream out) {
        this.seed = seed;
        this.trace = new Trace(out);
    }

    /** A random stream for one purpose, unaffected by how much is drawn from other streams. */
    public SplittableRandom stream(String purpose) {
        return new SplittableRandom(seed * 0x9E3779B97F4A7C15L ^ (long) purpose.hashCode() << 32 ^ purpose.length());
    }

    /** The seed. */
    public long seed() {
        return seed;
    }

    /** True time. */
    public SimTime time() {
        return time;
    }

    /** Nanoseconds since the beginning. */
    public long now() {
        return time.nanos();
    }

    /** The event trace. */
    public Trace trace() {
        return trace;
    }

    /** Records a rare event at the current time. */
    public void note(String text) {
        trace.line(time.nanos(), text);
    }

    /** Runs the work at the given true time, or at the current time if that has passed. */
    public void at(long nanos, Runnable work) {
        events.add(new Event(Math.max(nanos, time.nanos()), made++, work));
    }

    /** Runs the work after a delay in true nanoseconds. */
    public void after(long nanos, Runnable work) {
        at(time.nanos() + nanos, work);
    }

    private void count() {
        long second = time.nanos() / 1_000_000_000L;
        if (second != busySecond) {
            busySecond = second;
            busyEvents = 0;
        }
        if (++busyEvents > EVENTS_PER_SECOND_MAX) {
            throw new Violation("liveness", "somebody never rests: " + busyEvents + " events in one second");
        }
    }

    /** Runs all events that are due by the given time. */
    public void runUntil(long nanos) {
        for (Event next = events.peek(); next != null && next.dueNanos() <= nanos; next = events.peek()) {
            events.poll();
            time.advance(next.dueNanos() - time.nanos());
            count();
            next.work().run();
        }
        if (time.nanos() < nanos) time.advance(nanos - time.nanos());
    }
}
