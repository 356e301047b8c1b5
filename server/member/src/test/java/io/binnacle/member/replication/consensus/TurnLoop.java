package io.binnacle.member.replication.consensus;

import io.binnacle.io.sim.SimTime;
import io.binnacle.rpc.Loop;
import java.util.ArrayList;
import java.util.List;

/** A loop that runs its tasks and timers when given a turn. */
public final class TurnLoop implements Loop {
    private record Due(Runnable task, long nanos) {}

    private final SimTime time;
    private final List<Due> due = new ArrayList<>();

    public TurnLoop(SimTime time) {
        this.time = time;
    }

    public void turn() {
        for (Due next : List.copyOf(due)) {
            if (next.nanos() <= time.nanos() && due.remove(next)) {
                next.task().run();
            }
        }
    }

    @Override
    public void execute(Runnable task) {
        due.add(new Due(task, 0));
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Due later = new Due(task, time.nanos() + delayNanos);
        due.add(later);
        return () -> due.remove(later);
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
        return time.nanos();
    }
}
