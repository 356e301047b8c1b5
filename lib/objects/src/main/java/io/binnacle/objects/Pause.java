package io.binnacle.objects;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;

/** Waits on the caller's thread. Tests supply one that only counts the time. */
@FunctionalInterface
public interface Pause {
    /** Sleeps. An interrupt ends the wait and stays set. */
    Pause REAL = nanos -> {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    };

    /** Returns after this time, or at once if it is not positive. */
    void waitNanos(long nanos) throws InterruptedIOException;

    /** Restores the thread's interrupt and returns the exception that ends the interrupted call. */
    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted during a transfer");
    }
}
