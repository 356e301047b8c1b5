package io.binnacle.etcdctl;

import io.binnacle.io.Signal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Handles SIGINT and SIGTERM for the few commands that shut down gracefully. Either signal starts JVM shutdown, which
 * runs the command's hook, waits a bounded time for the command's exit code, and exits with it. For other commands a
 * signal terminates the process as it would any tool, and does so immediately if the command is waiting on others.
 */
final class Interrupts {
    private static final long END_SECONDS_MAX = 10;
    private static final CompletableFuture<Integer> EXIT = new CompletableFuture<>();

    private Interrupts() {}

    /** Registers an action to run when the process receives a termination signal. */
    static void onSignal(Runnable what) {
        Signal.heedIgnored();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
            what.run();
            try {
                Runtime.getRuntime().halt(EXIT.get(END_SECONDS_MAX, TimeUnit.SECONDS));
            } catch (TimeoutException e) {
                return; // keep the signal's exit code
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException("failed to wait for the command to exit", e);
            }
        }));
    }

    /** Exits with the given code without running shutdown hooks. */
    static void ended(int exit) {
        EXIT.complete(exit);
        Runtime.getRuntime().halt(exit);
    }
}
