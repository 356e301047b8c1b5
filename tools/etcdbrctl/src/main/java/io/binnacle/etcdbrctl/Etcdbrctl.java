package io.binnacle.etcdbrctl;

import io.binnacle.base.Threads;
import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import io.binnacle.toolkit.cli.HeapGrowth;
import io.binnacle.toolkit.cli.Log;
import java.time.Duration;
import java.util.List;

/** The etcdbrctl entry point. */
public final class Etcdbrctl {
    /** Below the 30 seconds after which Kubernetes kills a pod. */
    private static final int STOP_SECONDS_MAX = 25;

    private Etcdbrctl() {}

    /** Runs the program and exits the JVM with its exit code. SIGINT and SIGTERM interrupt the command. */
    public static void main(String[] arguments) {
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // the stores' clients log, and nobody listens here
        Console console = Console.ofProcess();
        Log log = new Log(console.err(), Log.INFO);
        Thread command = Thread.currentThread();
        command.setUncaughtExceptionHandler((_, cause) -> {
            log.error("etcdbrctl failed unexpectedly", cause);
            Runtime.getRuntime().halt(2);
        });
        Runtime.getRuntime()
                .addShutdownHook(Threads.platform("stop", log::error).unstarted(() -> stop(command, log)));
        Threads.platform("heap", log::error).daemon().start(HeapGrowth::restrain);
        Runtime.getRuntime().halt(run(NativeLine.of(arguments), console));
    }

    /** Runs a command line and returns the exit code. Interrupting the thread stops the command as a signal does. */
    public static int run(List<String> arguments, Console console) {
        return new Program(CommandTable.root(), new ProgramStyle(true, false, "", List.of(), false), "")
                .preparing(SharedSettings::complete)
                .reportingFailures(new Log(console.err(), Log.INFO)::fatal)
                .run(arguments, console);
    }

    /** Keeps the JVM alive until the command's thread halts it with the command's own exit code. */
    private static void stop(Thread command, Log log) {
        command.interrupt();
        try {
            command.join(Duration.ofSeconds(STOP_SECONDS_MAX));
            log.fatal("the command did not stop within " + STOP_SECONDS_MAX + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
