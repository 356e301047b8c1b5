package io.binnacle.io;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs an agent on its own thread. The thread loops while there is work, then parks until woken or until the agent's
 * deadline. Anything the agent throws stops the thread and goes to the fatal handler. {@link Agent#onClose()} is always
 * called on the thread.
 */
public final class AgentThread implements Waker, AutoCloseable {

    /** Notified when an agent fails; runs on the agent's thread. */
    @FunctionalInterface
    public interface FatalHandler {
        /** Reports that the agent, and therefore the member, cannot continue. */
        void fatal(Agent agent, Throwable why);
    }

    /** Working, or about to check its queues once more before parking. */
    private static final int RUNNING = 0;
    /** Parked or about to park; the waker must unpark it. */
    private static final int PARKED = 1;
    /** Another cycle is guaranteed, so further wake-ups are free. */
    private static final int WOKEN = 2;

    private final Agent agent;
    private final Clock clock;
    private final FatalHandler fatalHandler;
    private final Thread thread;
    private final AtomicInteger state = new AtomicInteger(RUNNING);
    private volatile boolean stopping;

    /** Creates the thread; {@link #start()} starts it. */
    public AgentThread(Agent agent, Clock clock, FatalHandler fatalHandler) {
        this.agent = agent;
        this.clock = clock;
        this.fatalHandler = fatalHandler;
        this.thread = Thread.ofPlatform().name(agent.name()).unstarted(this::run);
    }

    /** Starts the duty cycle. Call only once. */
    public AgentThread start() {
        thread.start();
        return this;
    }

    @Override
    public void wake() {
        VarHandle.fullFence(); // makes queued work visible before the state is read
        if (state.get() != WOKEN && state.getAndSet(WOKEN) == PARKED) LockSupport.unpark(thread);
    }

    /** Whether the calling thread is the agent's. */
    public boolean inThread() {
        return Thread.currentThread() == thread;
    }

    /** Whether the duty cycle is running. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    private void run() {
        try {
            while (!stopping) cycle();
        } catch (Throwable failed) { // an agent must never fail silently
            fatalHandler.fatal(agent, failed);
        } finally {
            try {
                agent.onClose();
            } catch (Throwable failed) {
                fatalHandler.fatal(agent, failed);
            }
        }
    }

    /** Apart from the loop, which runs in the interpreter for minutes since it is called only once. */
    private void cycle() throws Exception {
        state.getAndSet(RUNNING); // before polling the queues, so later wake-ups are not lost
        if (agent.doWork() == 0) idle();
    }

    private void idle() {
        long deadline = agent.nextDeadlineNanos();
        if (!state.compareAndSet(RUNNING, PARKED)) return;
        while (state.get() == PARKED && !stopping) {
            if (deadline == Long.MAX_VALUE) {
                LockSupport.park(this);
            } else {
                long left = deadline - clock.nanoTime();
                if (left <= 0) return;
                LockSupport.parkNanos(this, left);
            }
        }
    }

    /** Asks the agent to stop after its current cycle; does not wait. */
    public void stop() {
        stopping = true;
        wake();
    }

    /**
     * Stops the agents in order, continuing even if one times out.
     *
     * @param eachNanosMax how long each agent may take to finish its current cycle and close
     * @return the names of the agents that are still running
     */
    public static List<String> end(List<AgentThread> threads, long eachNanosMax) {
        List<String> late = new ArrayList<>();
        for (AgentThread thread : threads) {
            if (!thread.end(eachNanosMax)) late.add(thread.agent.name());
        }
        return late;
    }

    /**
     * Stops the agent and joins its thread, unless called on that thread.
     *
     * @throws IllegalStateException if the agent's cycle does not finish within 60 s
     */
    @Override
    public void close() {
        if (!end(TimeUnit.SECONDS.toNanos(60))) {
            throw new IllegalStateException("agent " + agent.name() + " did not finish its turn");
        }
    }

    private boolean end(long nanosMax) {
        stop();
        if (inThread() || thread.getState() == Thread.State.NEW) return true;
        long deadline = clock.nanoTime() + nanosMax;
        boolean interrupted = false;
        while (thread.isAlive() && deadline - clock.nanoTime() > 0) {
            try {
                thread.join(TimeUnit.NANOSECONDS.toMillis(deadline - clock.nanoTime()) + 1);
            } catch (InterruptedException cause) {
                interrupted = true; // keep waiting so the agent's files get closed; restored below
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        return !thread.isAlive();
    }
}
