package io.binnacle.sim.world;

import io.binnacle.io.sim.SimTime;
import java.io.PrintStream;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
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

    private static final long SOON_NANOS = 2_000_000;

    private final long seed;
    private final SimTime time = new SimTime();
    /** Most events are due almost at once. Queuing them apart from the many pending timeouts keeps their heap small. */
    private final PriorityQueue<Event> soon = new PriorityQueue<>();

    private final PriorityQueue<Event> later = new PriorityQueue<>();
    private final Trace trace;
    private long made;
    private long busySecond;
    private int busyEvents;
    private boolean corrupted;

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
        PriorityQueue<Event> events = nanos < time.nanos() + SOON_NANOS ? soon : later;
        events.add(new Event(Math.max(nanos, time.nanos()), made++, work));
    }

    /** Runs the work after a delay in true nanoseconds. */
    public void after(long nanos, Runnable work) {
        at(time.nanos() + nanos, work);
    }

    /** Runs the work once the condition holds, which is tested twice a second. */
    public void await(BooleanSupplier condition, Runnable work) {
        after(500_000_000L, () -> {
            if (condition.getAsBoolean()) {
                work.run();
            } else {
                await(condition, work);
            }
        });
    }

    /**
     * Declares that a fault has changed a stored value. Members may then report corruption, and their hashes differ.
     */
    public void corrupt() {
        corrupted = true;
    }

    /** Whether a fault has changed a stored value. */
    public boolean isCorrupted() {
        return corrupted;
    }

    private void count() {
        long second = time.nanos() / 1_000_000_000L;
        if (second != busySecond) {
            busySecond = second;
            busyEvents = 0;
        }
        if (++busyEvents > EVENTS_PER_SECOND_MAX) {
            throw new Violation("liveness", "busy loop: " + busyEvents + " events in one second");
        }
    }

    /** Removes and returns the earliest event, if it is due by the given time. */
    private @Nullable Event take(long nanos) {
        Event near = soon.peek();
        Event far = later.peek();
        if (near != null && (far == null || near.compareTo(far) < 0)) {
            return near.dueNanos() <= nanos ? soon.poll() : null;
        }
        return far != null && far.dueNanos() <= nanos ? later.poll() : null;
    }

    /** Runs all events that are due by the given time. */
    public void runUntil(long nanos) {
        for (Event next = take(nanos); next != null; next = take(nanos)) run(next);
        if (time.nanos() < nanos) time.advance(nanos - time.nanos());
    }

    /** Lets time pass in steps until the condition holds. Returns false if it still does not after the deadline. */
    public boolean runUntil(BooleanSupplier condition, long stepNanos, long deadlineNanos) {
        while (!condition.getAsBoolean()) {
            if (now() > deadlineNanos) return false;
            runUntil(now() + stepNanos);
        }
        return true;
    }

    /** Runs the next event, or advances to the given time if none is due by then. */
    public void runNext(long nanos) {
        Event next = take(nanos);
        if (next == null) {
            runUntil(nanos);
        } else {
            run(next);
        }
    }

    private void run(Event event) {
        time.advance(event.dueNanos() - time.nanos());
        count();
        event.work().run();
    }
}
