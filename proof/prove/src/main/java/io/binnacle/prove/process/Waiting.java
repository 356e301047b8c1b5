package io.binnacle.prove.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Helpers for waiting on another process. Thread-safe. */
public final class Waiting {
    private static final Duration BETWEEN = Duration.ofMillis(25);

    /** Long enough for three control planes of Kubernetes on two busy cores. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Duration BETWEEN_PATIENT = Duration.ofMillis(250);

    private Waiting() {}

    /** Polls for minutes, for what whole machines or containers do. */
    public static void patiently(String what, BooleanSupplier condition) {
        until(what, PATIENCE, BETWEEN_PATIENT, condition);
    }

    /** The same, for an answer. */
    public static <T> T patiently(String what, Supplier<T> ask, Predicate<T> wanted) {
        return answer(what, PATIENCE, BETWEEN_PATIENT, ask, wanted);
    }

    /**
     * Polls the condition at short intervals until it holds.
     *
     * @throws IllegalStateException if it does not hold within the given time
     */
    public static void until(String what, Duration most, BooleanSupplier condition) {
        until(what, most, BETWEEN, condition);
    }

    /** Polls a log, a file or a page until it contains these words. */
    public static void untilText(String words, Duration most, Supplier<String> text) {
        until(words, most, () -> text.get().contains(words));
    }

    /** Polls at the given interval, for conditions that are costly to test. */
    public static void until(String what, Duration most, Duration between, BooleanSupplier condition) {
        answer(what, most, between, condition::getAsBoolean, holds -> holds);
    }

    /** Asks until the answer is as wanted, and returns that. A timeout shows the last answer. */
    public static <T> T answer(String what, Duration most, Duration between, Supplier<T> ask, Predicate<T> wanted) {
        long end = System.nanoTime() + most.toNanos();
        for (T last = ask.get(); ; last = ask.get()) {
            if (wanted.test(last)) return last;
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("timed out after " + most + " waiting for: " + what + "; got " + last);
            }
            pause(between);
        }
    }

    /** Sleeps where a recording calls for it. Never a substitute for waiting on a condition. */
    public static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) LockSupport.parkNanos(left);
    }

    public static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Restores the thread's interrupt flag, and returns the exception that ends the proof. */
    public static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted", cause);
    }
}
