package io.binnacle.proxy.grpc;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a thread of the proxy does for as long as the proxy serves. After a failure that nobody expected it begins anew,
 * and the log has the reason: nobody else would notice that it is missing.
 *
 * @param name what the log calls it
 * @param pauseNanos the time before it begins anew
 */
record LastingTask(String name, Runnable task, long pauseNanos) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LastingTask.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Starts one on a thread of its own. */
    static void start(String name, Runnable task) {
        Thread.ofVirtual().name(name).start(new LastingTask(name, task, PAUSE_NANOS));
    }

    @Override
    public void run() {
        try {
            while (!ends()) TimeUnit.NANOSECONDS.sleep(pauseNanos);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean ends() {
        try {
            task.run();
            return true;
        } catch (RuntimeException | Error unexpected) {
            LOG.atError()
                    .addKeyValue("task", name)
                    .setCause(unexpected)
                    .log("a task of the proxy has failed and begins anew");
            return false;
        }
    }
}
