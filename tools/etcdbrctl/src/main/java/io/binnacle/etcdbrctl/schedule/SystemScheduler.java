package io.binnacle.etcdbrctl.schedule;

import io.binnacle.base.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The machine's threads and monotonic clock. */
public final class SystemScheduler implements Scheduler {
    private record ThreadTask(Thread thread) implements Task {
        @Override
        public void join(long nanos) throws InterruptedException {
            var _ = thread.join(Duration.ofNanos(nanos));
        }

        @Override
        public void interrupt() {
            thread.interrupt();
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public Task start(String name, Threads.Report crash, Work work) {
        return new ThreadTask(Threads.platform(name, crash).daemon().start(() -> {
            try {
                work.run();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    @Override
    public boolean await(Object monitor, BooleanSupplier condition, long nanos) throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        for (long began = System.nanoTime(); !condition.getAsBoolean(); ) {
            long passed = System.nanoTime() - began;
            if (passed >= nanos) return false;
            TimeUnit.NANOSECONDS.timedWait(monitor, nanos - passed);
        }
        return true;
    }
}
