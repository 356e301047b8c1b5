package io.binnacle.console;

import io.binnacle.cli.Binnacle;
import io.binnacle.command.Console;
import io.binnacle.toolkit.cli.Launch;
import java.util.List;

/** The program {@code binnacle} with the commands that need the backups' and the server's code. */
public final class Main {
    /** Gives the command the time to remove its temporary files. */
    private static final int STOP_SECONDS_MAX = 20;

    private Main() {}

    /** Runs the program and exits the JVM with its exit code. SIGINT and SIGTERM interrupt the command. */
    public static void main(String[] arguments) {
        Launch.run("binnacle", STOP_SECONDS_MAX, arguments, Main::run);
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
}
