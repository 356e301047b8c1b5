package io.binnacle.console;

import io.binnacle.base.Threads;
import io.binnacle.cli.Binnacle;
import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import io.binnacle.toolkit.cli.HeapGrowth;
import io.binnacle.toolkit.cli.Log;
import java.time.Duration;
import java.util.List;

/** The program {@code binnacle} with the commands that need the backups' and the server's code. */
public final class Main {
    private static final Duration STOP = Duration.ofSeconds(20);

    private Main() {}

    /** Runs the program and exits the JVM with its exit code. SIGINT and SIGTERM interrupt the command. */
    public static void main(String[] arguments) {
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // the stores' clients log, and nobody listens here
        Console console = Console.ofProcess();
        Log log = new Log(console.err(), Log.INFO);
        Thread command = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(Threads.platform("stop", log::error).unstarted(() -> stop(command)));
        Threads.platform("heap", log::error).daemon().start(HeapGrowth::restrain);
        command.setUncaughtExceptionHandler((_, bug) -> {
            log.error("binnacle failed unexpectedly", bug);
            Runtime.getRuntime().halt(2);
        });
        Runtime.getRuntime().halt(run(NativeLine.of(arguments), console));
    }

    /** Runs a command line and returns the exit code. Interrupting the thread stops the command as a signal does. */
    public static int run(List<String> arguments, Console console) {
        return Binnacle.run(
                arguments,
                console,
                AuditCommand.command(),
                ConsoleCommand.command(),
                GetCommand.command(),
                ExportCommand.command(),
                WriteCommands.importing(),
                WriteCommands.putBack());
    }

    /** Gives the command the time to remove its temporary files. */
    private static void stop(Thread command) {
        command.interrupt();
        try {
            command.join(STOP);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
