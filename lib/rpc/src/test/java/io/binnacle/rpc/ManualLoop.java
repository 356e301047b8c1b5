package io.binnacle.rpc;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A loop whose time passes, and whose timers fire, only when a test says so. Any thread may hand it tasks. */
public final class ManualLoop implements Loop {
    private record Due(long nanos, long number, Runnable task) {}

    private final NavigableSet<Due> waiting =
            new ConcurrentSkipListSet<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::number));
    private final AtomicLong numbers = new AtomicLong();
    private final LongSupplier outerNanos;
    private final boolean inTurns;
    private long passedNanos;

    /** Whether many responses are queued for the connection. Work that gives way then waits for a {@link #turn}. */
    public boolean hasBacklog;

    /** Whether short work still fits the connection's slice. If not, it waits for the next {@link #turn}. */
    public boolean sliceLasts = true;

    /** Whether callers count as being on the loop, so that they need not hand it their work. */
    public boolean inLoop = true;

    /** A loop with a time of its own, which runs tasks at once. */
    public ManualLoop() {
        this(() -> 0, false);
    }

    private ManualLoop(LongSupplier outerNanos, boolean inTurns) {
        this.outerNanos = outerNanos;
        this.inTurns = inTurns;
    }

    /** A loop that follows this clock, and whose tasks wait for the next {@link #turn}. */
    public static ManualLoop inTurns(LongSupplier outerNanos) {
        return new ManualLoop(outerNanos, true);
    }

    /** Runs what is due now. What that schedules waits for the next turn. */
    public void turn() {
        for (Due next : List.copyOf(waiting)) {
            if (next.nanos() <= nanoTime() && waiting.remove(next)) next.task().run();
        }
    }

    /** Lets time pass, and fires each timer at its moment. */
    public void pass(long millis) {
        long untilNanos = nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!waiting.isEmpty() && waiting.first().nanos() <= untilNanos) {
            jump(Math.max(0, waiting.first().nanos() - nanoTime()));
        }
        jump(untilNanos - nanoTime());
    }

    /** Lets time pass as for a loop that is held up: the timers fire late. */
    public void jump(long nanos) {
        passedNanos += nanos;
        turn();
    }

    /** How many tasks and timers wait. */
    public int pending() {
        return waiting.size();
    }

    @Override
    public boolean hasBacklog() {
        return hasBacklog;
    }

    @Override
    public void giveWay(Runnable step) {
        runNowIf(!hasBacklog, step);
    }

    @Override
    public void inSlice(Runnable work) {
        runNowIf(sliceLasts, work);
    }

    private void runNowIf(boolean now, Runnable work) {
        if (now) {
            work.run();
        } else {
            schedule(work, 0);
        }
    }

    @Override
    public void execute(Runnable task) {
        if (inTurns) {
            schedule(task, 0);
        } else {
            task.run();
        }
    }

    @Override
    public boolean inLoop() {
        return inLoop;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Due due = new Due(nanoTime() + delayNanos, numbers.incrementAndGet(), task);
        waiting.add(due);
        return () -> waiting.remove(due);
    }

    @Override
    public int index() {
        return 0;
    }

    @Override
    public long nanoTime() {
        return outerNanos.getAsLong() + passedNanos;
    }
}
