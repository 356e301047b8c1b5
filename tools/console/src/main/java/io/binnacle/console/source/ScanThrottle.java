package io.binnacle.console.source;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.commons.io.function.IOSupplier;

/** Limits all scans together to one request in flight, for at most half of the time. Thread-safe. */
final class ScanThrottle {
    private static final long REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final ReentrantLock turn = new ReentrantLock(true);
    private long restEndNanos = System.nanoTime();

    <T> T run(IOSupplier<T> request) throws IOException {
        try {
            turn.lockInterruptibly();
            try {
                TimeUnit.NANOSECONDS.sleep(restEndNanos - System.nanoTime());
                long began = System.nanoTime();
                T answer = request.get();
                long ended = System.nanoTime();
                restEndNanos = ended + Math.min(ended - began, REST_NANOS_MAX);
                return answer;
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    /** Only the end of the console interrupts a thread. */
    static Problem interrupted() {
        Thread.currentThread().interrupt();
        return new Problem(Problem.Kind.UNAVAILABLE, "the console is stopping");
    }
}
