package io.binnacle.proxy.grpc;

import io.binnacle.base.Threads;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task that runs for the proxy's lifetime. An unexpected failure is logged and the task restarted, since
 * nothing else would notice that it had died.
 *
 * @param name the task's name in the log
 * @param pauseNanos delay before a restart
 */
record LastingTask(String name, Work task, long pauseNanos) implements Runnable {
    interface Work {
        void run() throws InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(LastingTask.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Starts a task on its own thread. */
    static void start(String name, Work task) {
        Threads.virtual(name, LOG::error).start(new LastingTask(name, task, PAUSE_NANOS));
    }

    @Override
    public void run() {
        try {
            while (!ends()) TimeUnit.NANOSECONDS.sleep(pauseNanos);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean ends() throws InterruptedException {
        try {
            task.run();
            return true;
        } catch (RuntimeException | Error unexpected) {
            LOG.atError().addKeyValue("task", name).setCause(unexpected).log("a proxy task failed; restarting it");
            return false;
        }
    }
}
