package io.binnacle.etcdctl;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * SIGINT and SIGTERM for the few commands that end in order: the JVM's shutdown begins on either, runs the command's
 * hook, and waits a bounded time for the exit code of the command, which then is that of the process. Elsewhere a
 * signal ends the process as it does with any tool; at once where the command waits for others.
 */
final class Interrupts {
    private static final long END_SECONDS_MAX = 10;
    private static final CompletableFuture<Integer> EXIT = new CompletableFuture<>();

    private Interrupts() {}

    /** Runs something when a signal asks this process to end. */
    static void onSignal(Runnable what) {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
            what.run();
            try {
                Runtime.getRuntime().halt(EXIT.get(END_SECONDS_MAX, TimeUnit.SECONDS));
            } catch (TimeoutException e) {
                return; // the signal's own exit code stays
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException("while the command ends", e);
            }
        }));
    }

    /**
     * From now on a signal ends the process as it does one without a JVM: at once. The JVM would first wait a third of
     * a second for threads that read, and the server would count a client that is gone.
     */
    static void endAtOnce() {
        try {
            // By their names: the compiler warns of any other use, and nothing else in Java leaves a signal to the
            // system.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Method handle = signal.getMethod("handle", signal, handler);
            for (String name : List.of("INT", "TERM")) {
                handle.invoke(
                        null,
                        signal.getConstructor(String.class).newInstance(name),
                        handler.getField("SIG_DFL").get(null));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a JVM without signals", e);
        }
    }

    /** Ends the process with this code, without running the hooks. */
    static void ended(int exit) {
        EXIT.complete(exit);
        Runtime.getRuntime().halt(exit);
    }
}
