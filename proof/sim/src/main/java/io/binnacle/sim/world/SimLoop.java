package io.binnacle.sim.world;

import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import io.binnacle.rpc.Loop;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A process's event loop, implemented as an agent. Tasks run in order, one turn at a time. */
final class SimLoop implements Loop, Agent {

    private static final int TASKS_PER_TURN = 256;

    private final World world;
    private final Life life;
    private final int index;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean inside;
    private int timers;
    /** Does nothing until the loop has its thread, which is woken when the process begins. */
    Waker waker = () -> {};

    SimLoop(World world, Life life, int index) {
        this.world = world;
        this.life = life;
        this.index = index;
    }

    @Override
    public String name() {
        return "client-" + index;
    }

    @Override
    public int doWork() {
        inside = true;
        int work = 0;
        for (Runnable task; work < TASKS_PER_TURN && !life.ended() && (task = tasks.poll()) != null; work++) run(task);
        inside = false;
        return work;
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException thrown) {
            if (!life.servesOnAfter(thrown)) throw thrown;
        }
    }

    @Override
    public void execute(Runnable task) {
        if (life.ended()) return;
        tasks.add(task);
        waker.wake();
    }

    @Override
    public boolean inLoop() {
        return inside;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Scheduled timer = new Scheduled(task);
        timers++;
        world.at(life.host().clock().trueNanosOf(nanoTime() + Math.max(0, delayNanos)), timer::due);
        return timer;
    }

    /** The number of tasks that are queued or scheduled. */
    int pending() {
        return tasks.size() + timers;
    }

    private final class Scheduled implements Timer {
        /** Null once it has run or was cancelled. */
        private @Nullable Runnable task;

        Scheduled(Runnable task) {
            this.task = task;
        }

        void due() {
            if (task != null) execute(this::run);
        }

        private void run() {
            Runnable now = task;
            cancel();
            if (now != null) now.run();
        }

        @Override
        public void cancel() {
            if (task != null) timers--;
            task = null;
        }
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public long nanoTime() {
        return life.host().clock().nanoTime();
    }
}
