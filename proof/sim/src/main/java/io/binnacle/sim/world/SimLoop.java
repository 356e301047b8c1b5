package io.binnacle.sim.world;

import io.binnacle.io.Agent;
import io.binnacle.rpc.Loop;
import java.util.ArrayDeque;

/** A process's event loop, implemented as an agent. Tasks run in order, one turn at a time. */
final class SimLoop implements Loop, Agent {

    private static final int TASKS_PER_TURN = 256;

    private final World world;
    private final Life life;
    private final int index;
    private final int count;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean inside;

    SimLoop(World world, Life life, int index, int count) {
        this.world = world;
        this.life = life;
        this.index = index;
        this.count = count;
    }

    @Override
    public String name() {
        return "client-" + index;
    }

    @Override
    public int doWork() {
        inside = true;
        int work = 0;
        for (Runnable task; work < TASKS_PER_TURN && !life.ended() && (task = tasks.poll()) != null; work++) task.run();
        inside = false;
        return work;
    }

    @Override
    public void execute(Runnable task) {
        if (life.ended()) return;
        tasks.add(task);
        life.wakeLoop(index);
    }

    @Override
    public boolean inLoop() {
        return inside;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        boolean[] cancelled = new boolean[1];
        long due = life.host().clock().trueNanosOf(nanoTime() + Math.max(0, delayNanos));
        world.at(
                due,
                () -> execute(() -> {
                    if (!cancelled[0]) task.run();
                }));
        return () -> cancelled[0] = true;
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public long nanoTime() {
        return life.host().clock().nanoTime();
    }
}
