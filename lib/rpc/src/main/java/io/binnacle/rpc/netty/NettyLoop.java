package io.binnacle.rpc.netty;

import io.binnacle.rpc.Loop;
import io.binnacle.rpc.flow.Buffers;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * An event loop as seen by services. Tasks from other threads collect in a separate queue and are run by a single event
 * loop task, after which each connection they wrote to is flushed once. The queue has no limit of its own: it holds at
 * most one or two responses per open call, and open calls are bounded.
 */
final class NettyLoop implements Loop {

    private static final int CHUNK = 1024;
    private static final int TASKS_PER_TURN = 4096; // then flush

    /** A backlog of writes keeps the queue filled, since each response lets another write begin. */
    private static final long DRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long STEPS_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private final int index;
    private final EventLoop eventLoop;
    private final LoopClock clock;
    private final Buffers.Ticker clients;
    private final Buffers.Ticker peers;
    private final Consumer<Throwable> failures;
    private final MpscUnboundedVarHandleArrayQueue<Runnable> tasks = new MpscUnboundedVarHandleArrayQueue<>(CHUNK);
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable drain = this::drain;
    /** Steps that give way. A run of them is scheduled whenever there are any. */
    private final ArrayDeque<Runnable> steps = new ArrayDeque<>();

    private final Runnable runSteps = this::runSteps;
    private final Runnable turn = this::turnWheel;
    private final ArrayList<Flushable> dirty = new ArrayList<>();
    private final DeadlineWheel wheel = new DeadlineWheel(System.nanoTime(), this::failed);
    /** The wheel's next turn, if one is scheduled. */
    private @Nullable Future<?> nextTurn;

    private long nextTurnNanos;

    /** Something to flush at the end of a loop iteration. */
    interface Flushable {
        void flushNow();
    }

    NettyLoop(int index, EventLoop eventLoop, LoopClock clock, ServerMemory memory, Consumer<Throwable> failures) {
        this.index = index;
        this.eventLoop = eventLoop;
        this.clock = clock;
        this.clients = memory.clients.new Ticker();
        this.peers = memory.peers.new Ticker();
        this.failures = failures;
    }

    /** Call every {@link LoopClock#TICK_NANOS}. */
    void tick() {
        clock.tick();
        run(clients::tick);
        run(peers::tick);
    }

    /** Where the connections of other members, or of clients, open their accounts. */
    Buffers.Ticker ticker(boolean ofPeers) {
        return ofPeers ? peers : clients;
    }

    LoopClock clock() {
        return clock;
    }

    EventLoop eventLoop() {
        return eventLoop;
    }

    /**
     * Reports an unexpected exception. The loop keeps running; the code that caught it has already terminated the
     * affected work.
     */
    void failed(Throwable thrown) {
        failures.accept(thrown);
    }

    @Override
    public void execute(Runnable task) {
        if (eventLoop.isShutdown()) return;
        tasks.offer(task);
        wake();
    }

    /**
     * Gives a task to one of Netty's loops from any thread. The caller may have outlived the loop, whose connections
     * are then closed, so that the task has nothing left to do and is dropped.
     */
    static void submit(EventExecutor loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException rejected) {
            if (!loop.isShutdown()) throw rejected;
        }
    }

    @Override
    public void giveWay(Runnable step) {
        if (steps.isEmpty()) afterSockets(runSteps);
        steps.add(step);
    }

    /** Netty runs queued tasks until there are none, but takes scheduled ones only after a look at the sockets. */
    void afterSockets(Runnable task) {
        var unused = eventLoop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    private void runSteps() {
        long began = nanoTime();
        do {
            run(steps.element()); // removed afterwards, so that a step that adds one schedules no second run
            steps.remove();
        } while (!steps.isEmpty() && nanoTime() - began < STEPS_NANOS);
        if (!steps.isEmpty()) afterSockets(runSteps);
    }

    private void wake() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) submit(eventLoop, drain);
    }

    /** Flushes the connection at the end of the current drain, scheduling one if needed. Call on the loop. */
    void flushLater(Flushable connection) {
        dirty.add(connection);
        wake();
    }

    private void drain() {
        long began = nanoTime();
        try {
            do {
                runTasks();
            } while (!tasks.isEmpty() && nanoTime() - began < DRAIN_NANOS);
        } finally {
            scheduled.set(false); // before the last look, so that a later offer schedules another drain
        }
        if (!tasks.isEmpty() && scheduled.compareAndSet(false, true)) afterSockets(drain);
    }

    private void runTasks() {
        for (int run = 0; run < TASKS_PER_TURN; run++) {
            Runnable task = tasks.poll();
            if (task == null) break;
            run(task);
        }
        for (int at = 0; at < dirty.size(); at++) flush(dirty.get(at));
        dirty.clear();
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error thrown) { // other calls must still be served
            failed(thrown);
        }
    }

    private void flush(Flushable connection) {
        try {
            connection.flushNow();
        } catch (RuntimeException | Error thrown) { // other connections must still be flushed
            failed(thrown);
        }
    }

    @Override
    public boolean inLoop() {
        return eventLoop.inEventLoop();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Future<?> future = eventLoop.schedule(() -> run(task), Math.max(0, delayNanos), TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    @Override
    public int index() {
        return index;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    void addDeadline(DeadlineWheel.Deadline deadline, long atNanos) {
        wheel.add(deadline, nanoTime(), atNanos);
        if (nextTurn == null || atNanos - nextTurnNanos < -DeadlineWheel.TICK_NANOS) scheduleTurn();
    }

    void removeDeadline(DeadlineWheel.Deadline deadline) {
        wheel.remove(deadline);
    }

    private void scheduleTurn() {
        if (nextTurn != null) nextTurn.cancel(false);
        nextTurnNanos = wheel.nextNanos();
        nextTurn = eventLoop.schedule(turn, nextTurnNanos - nanoTime(), TimeUnit.NANOSECONDS);
    }

    private void turnWheel() {
        wheel.advance(nanoTime());
        nextTurn = null;
        if (!wheel.isEmpty()) scheduleTurn();
    }
}
