package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, long enough for three control planes on two busy cores. Thread-safe. */
public final class Patience {
    private static final Duration MOST = Duration.ofMinutes(5);
    private static final Duration BETWEEN = Duration.ofMillis(250);

    private Patience() {}

    public static void until(String what, BooleanSupplier condition) {
        Waiting.until(what, MOST, BETWEEN, condition);
    }

    /** Repeats a request until it succeeds. */
    static Https.Reply success(String what, Supplier<Https.Reply> request) {
        long end = System.nanoTime() + MOST.toNanos();
        Https.Reply reply = request.get();
        while (!reply.ok() && !reply.isMalformed() && System.nanoTime() < end) {
            Waiting.pause(BETWEEN);
            reply = request.get();
        }
        return reply.required(what);
    }
}
