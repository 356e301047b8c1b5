package io.binnacle.etcdbrctl;

import io.binnacle.command.Console;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import io.binnacle.toolkit.cli.Launch;
import io.binnacle.toolkit.cli.Log;
import java.util.List;

/** The etcdbrctl entry point. */
public final class Etcdbrctl {
    /** Below the 30 seconds after which Kubernetes kills a pod. */
    private static final int STOP_SECONDS_MAX = 25;

    private Etcdbrctl() {}

    /** Runs the program and exits the JVM with its exit code. SIGINT and SIGTERM interrupt the command. */
    public static void main(String[] arguments) {
        Launch.run("etcdbrctl", STOP_SECONDS_MAX, arguments, Etcdbrctl::run);
    }

    /** Runs a command line and returns the exit code. Interrupting the thread stops the command as a signal does. */
    public static int run(List<String> arguments, Console console) {
        return new Program(CommandTable.root(), new ProgramStyle(true, false, "", List.of(), false), "")
                .preparing(SharedSettings::complete)
                .reportingFailures(new Log(console.err(), Log.INFO)::fatal)
                .run(arguments, console);
    }
}
