package io.binnacle.toolkit.cli;

import io.binnacle.base.Threads;
import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntBiFunction;

/** Runs a program as this process. */
public final class Launch {
    private Launch() {}

    /** Exits the JVM with the program's exit code. SIGINT and SIGTERM interrupt it, and give it this long to stop. */
    public static void run(
            String name, int stopSecondsMax, String[] arguments, ToIntBiFunction<List<String>, Console> program) {
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // the stores' clients log, and nobody listens here
        Console console = Console.ofProcess();
        Log log = new Log(console.err(), Log.INFO);
        Thread command = Thread.currentThread();
        command.setUncaughtExceptionHandler((_, cause) -> {
            log.error(name + " failed unexpectedly", cause);
            Runtime.getRuntime().halt(2);
        });
        Runtime.getRuntime()
                .addShutdownHook(
                        Threads.platform("stop", log::error).unstarted(() -> stop(command, stopSecondsMax, log)));
        Threads.platform("heap", log::error).daemon().start(HeapGrowth::restrain);
        Runtime.getRuntime().halt(program.applyAsInt(NativeLine.of(arguments), console));
    }

    /** Keeps the JVM alive until the command's thread halts it with the command's own exit code. */
    private static void stop(Thread command, int secondsMax, Log log) {
        command.interrupt();
        try {
            command.join(Duration.ofSeconds(secondsMax));
            log.fatal("the command did not stop within " + secondsMax + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
