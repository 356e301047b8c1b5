package io.binnacle.rpc;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/** A loop that runs tasks at once, and whose time passes only when a test says so. Its buffers never have room. */
public final class ManualLoop implements Loop {
    private record Due(long nanos, Runnable task) {}

    private final PriorityQueue<Due> timers = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));
    private long nowNanos;

    public void pass(long millis) {
        long untilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!timers.isEmpty() && timers.element().nanos() <= untilNanos) {
            Due next = timers.remove();
            nowNanos = next.nanos();
            next.task().run();
        }
        nowNanos = untilNanos;
    }

    @Override
    public boolean hasRoomFor(long messageBytes, long waitedNanos) {
        return false;
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Due due = new Due(nowNanos + delayNanos, task);
        timers.add(due);
        return () -> timers.remove(due);
    }

    @Override
    public int index() {
        return 0;
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }
}
