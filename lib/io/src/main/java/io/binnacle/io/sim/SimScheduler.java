package io.binnacle.io.sim;

import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.io.Waker;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs agents, timers and offloaded work on the calling thread, one step at a time, in an order chosen by the random
 * generator. When nothing is runnable, virtual time jumps to the next timer or deadline. The same seed and agents
 * produce the same order.
 */
public final class SimScheduler {

    /** Notified of a failed agent after the scheduler has removed it. */
    @FunctionalInterface
    public interface FailureHandler {
        /** The agent threw; its member stops, or the test fails. */
        void failed(Agent agent, Exception why);
    }

    /** An agent in the scheduler. */
    public final class Handle implements Waker {
        private final Agent agent;
        private final SimClock clock;
        private boolean runnable = true;
        private boolean removed;
        private boolean stalled;

        private Handle(Agent agent, SimClock clock) {
            this.agent = agent;
            this.clock = clock;
        }

        @Override
        public void wake() {
            runnable = true;
        }

        /**
         * Suspends or resumes the agent, simulating a hung disk. Wake-ups received while stalled take effect
         * afterwards.
         */
        public void stall(boolean stall) {
            stalled = stall;
        }

        /** Removes the agent as if it had crashed: it never runs again and is not closed. */
        public void remove() {
            removed = true;
            agents.remove(this);
        }
    }

    /** A timer due at a true time; ties are broken by sequence number. */
    private record Timer(long dueNanos, long number, Runnable work) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final RandomGenerator random;
    private final SimTime time;
    private final FailureHandler onFailure;
    private final List<Handle> agents = new ArrayList<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private final List<Handle> ready = new ArrayList<>();
    private long timersMade;
    private long steps;

    /** Creates an empty scheduler that advances {@code time}. */
    public SimScheduler(RandomGenerator random, SimTime time, FailureHandler onFailure) {
        this.random = random;
        this.time = time;
        this.onFailure = onFailure;
    }

    /** Adds an agent whose deadlines use {@code clock}. Its first cycle needs no wake-up. */
    public Handle add(Agent agent, SimClock clock) {
        Handle handle = new Handle(agent, clock);
        agents.add(handle);
        return handle;
    }

    /** Runs the work after a delay in true nanoseconds. */
    public void after(long delayNanos, Runnable work) {
        if (delayNanos < 0) throw new IllegalArgumentException("delay " + delayNanos);
        timers.add(new Timer(time.nanos() + delayNanos, timersMade++, work));
    }

    /** Off-loaded work runs after a random delay of up to {@code delayNanosMax}. */
    public Offload offload(long delayNanosMax) {
        return work -> after(random.nextLong(delayNanosMax + 1), work);
    }

    /** The number of agent cycles and timers run so far. */
    public long steps() {
        return steps;
    }

    /** Takes one step; false when nothing is runnable now or later. */
    public boolean step() {
        ready.clear();
        long next = timers.isEmpty() ? Long.MAX_VALUE : timers.peek().dueNanos();
        for (Handle handle : agents) {
            if (handle.stalled) continue;
            long due = handle.runnable ? time.nanos() : handle.clock.trueNanosOf(handle.agent.nextDeadlineNanos());
            if (due <= time.nanos()) ready.add(handle);
            next = Math.min(next, due);
        }
        if (next == Long.MAX_VALUE) return false;
        if (next > time.nanos()) {
            time.advance(next - time.nanos());
            return true;
        }
        steps++;
        boolean timerDue = !timers.isEmpty() && timers.peek().dueNanos() <= time.nanos();
        int chosen = random.nextInt(ready.size() + (timerDue ? 1 : 0));
        if (chosen == ready.size()) {
            due(timers.poll());
        } else {
            turn(ready.get(chosen));
        }
        return true;
    }

    private static void due(@Nullable Timer timer) {
        if (timer != null) timer.work().run();
    }

    private void turn(Handle handle) {
        handle.runnable = false; // cleared first, so a wake-up during the cycle is not lost
        try {
            if (handle.agent.doWork() > 0) handle.runnable = true;
        } catch (Exception failed) { // an agent throws to signal that its member must stop
            if (!handle.removed) handle.remove();
            onFailure.failed(handle.agent, failed);
        }
    }

    /**
     * Steps until {@code done} holds or nothing can run.
     *
     * @return whether {@code done} became true
     * @throws IllegalStateException after {@code stepsMax} steps, which means something is spinning
     */
    public boolean runUntil(BooleanSupplier done, long stepsMax) {
        for (long taken = 0; taken < stepsMax; taken++) {
            if (done.getAsBoolean()) return true;
            if (!step()) return done.getAsBoolean();
        }
        throw new IllegalStateException("not done after " + stepsMax + " steps at " + time.nanos() + " ns");
    }

    /** Steps until this much true time has passed, even if nothing could run. */
    public void runFor(long nanos, long stepsMax) {
        long end = time.nanos() + nanos;
        after(nanos, () -> {});
        runUntil(() -> time.nanos() >= end, stepsMax);
    }
}
