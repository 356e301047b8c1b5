package io.binnacle.etcdbrctl.report;

import io.binnacle.base.Threads;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.toolkit.cli.Log;
import java.time.Duration;

/** A thread that works until it is closed. If a bug ends it, the command ends too. */
public final class Worker implements AutoCloseable {

    private static final Duration STOP_TIME_MAX = Duration.ofMinutes(1);

    private final Thread thread;
    private final Log log;
    private volatile boolean closed;

    /** Starts a thread that repeats a step, which includes the wait before or after its work. */
    public Worker(String name, Monitor monitor, Scheduler.Work step) {
        log = monitor.log();
        thread = Threads.platform(name, monitor::crashed).daemon().start(() -> {
            try {
                while (!closed) step.run();
            } catch (InterruptedException e) {
                if (!closed) monitor.crashed("thread " + name + " was interrupted", e);
            }
        });
    }

    /** Interrupts the thread and waits for it to end. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            if (!thread.join(STOP_TIME_MAX)) log.warn("thread " + thread.getName() + " did not stop");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
