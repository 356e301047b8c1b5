package io.binnacle.etcdbrctl.backup;

import io.binnacle.base.Threads;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Runs one thread at a time, in an order that a seed decides. Time passes only when all of them wait. The thread that
 * makes it is one of them, and only the one whose turn it is may call.
 */
final class SeededScheduler implements Scheduler {
    private final class Strand implements Task {
        Object monitor = this;
        BooleanSupplier condition = () -> true;
        long deadline = Long.MAX_VALUE;
        boolean interrupted;

        /** Guarded by the monitor. */
        boolean hasTurn;

        boolean isReady() {
            return interrupted || nanos >= deadline || condition.getAsBoolean();
        }

        void awaitTurn() {
            try {
                while (!hasTurn) monitor.wait();
                hasTurn = false;
            } catch (InterruptedException e) {
                throw new IllegalStateException("the test was interrupted", e);
            }
        }

        @Override
        public void join(long most) throws InterruptedException {
            until(() -> !strands.contains(this), most);
        }

        @Override
        public void interrupt() {
            interrupted = true;
        }
    }

    private final Random random;
    private final List<Strand> strands = new ArrayList<>();
    private Strand running = new Strand();
    private long nanos;

    SeededScheduler(Random random) {
        this.random = random;
        strands.add(running);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public Task start(String name, Threads.Report crash, Work work) {
        Strand strand = new Strand();
        strands.add(strand);
        Thread.ofVirtual().name(name).start(() -> {
            synchronized (strand) {
                strand.awaitTurn();
            }
            try {
                work.run();
            } catch (InterruptedException _) {
                // That is how a task is stopped.
            } catch (RuntimeException | Error e) {
                Threads.handler(crash).uncaughtException(Thread.currentThread(), e);
            }
            strands.remove(strand);
            passTurn();
        });
        return strand;
    }

    @Override
    public boolean await(Object monitor, BooleanSupplier condition, long most) throws InterruptedException {
        Strand self = running;
        self.interrupted |= Thread.interrupted();
        self.monitor = monitor;
        self.condition = condition;
        self.deadline = most > Long.MAX_VALUE - nanos ? Long.MAX_VALUE : nanos + most;
        passTurn();
        self.awaitTurn();
        if (!self.interrupted) return condition.getAsBoolean();
        self.interrupted = false;
        throw new InterruptedException();
    }

    /** Lets the others run until a condition holds, and returns false on timeout. */
    boolean until(BooleanSupplier condition, long most) throws InterruptedException {
        Strand self = running;
        synchronized (self) {
            return await(self, condition, most);
        }
    }

    void pass(Duration time) throws InterruptedException {
        until(() -> false, time.toNanos());
    }

    private void passTurn() {
        List<Strand> ready = ready();
        if (ready.isEmpty()) {
            nanos = strands.stream().mapToLong(one -> one.deadline).min().orElseThrow();
            ready = ready();
        }
        Strand next = ready.get(random.nextInt(ready.size()));
        running = next;
        Object monitor = next.monitor;
        synchronized (monitor) {
            next.hasTurn = true;
            monitor.notifyAll();
        }
    }

    private List<Strand> ready() {
        List<Strand> ready = new ArrayList<>();
        for (Strand strand : strands) {
            if (strand.isReady()) ready.add(strand);
        }
        return ready;
    }
}
