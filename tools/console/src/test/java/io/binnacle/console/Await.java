package io.binnacle.console;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for conditions. */
public final class Await {
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(90);

    private Await() {}

    /** Asks until the answer is as wanted, and returns that. */
    public static <T> T until(Supplier<T> question, Predicate<T> wanted) {
        long deadline = System.nanoTime() + NANOS_MAX;
        while (true) {
            T answer = question.get();
            if (wanted.test(answer)) return answer;
            if (System.nanoTime() > deadline) throw new AssertionError("still " + answer);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
