package io.binnacle.etcdctl;

import io.binnacle.base.Release;
import io.binnacle.client.dns.NameCache;
import io.binnacle.client.etcd.Client;
import io.binnacle.command.Command;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Program;
import java.util.List;

/** The etcdctl entry point. */
public final class Etcdctl {

    private Etcdctl() {}

    /** Runs the program and exits the JVM with its exit code. */
    public static void main(String[] arguments) {
        NameCache.disableWhenNeeded();
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // dnsjava logs, and nobody listens here
        Console console = Console.ofProcess();
        console.out().tolerateLoss();
        console.err().tolerateLoss();
        int exit = run(NativeLine.of(arguments), console);
        Interrupts.ended(exit); // everything is flushed, and there is nothing to wait for
    }

    /** Runs a command line and returns the exit code. */
    public static int run(List<String> arguments, Console console) {
        Command root = CommandTable.root();
        return new Program(root, CommandTable.STYLE, CommandTable.HELP_GROUP).run(arguments, console);
    }

    static void version(Invocation call) {
        call.out()
                .line("etcdctl version: " + Release.ETCD)
                .line("API version: " + Client.API_VERSION)
                .line("Binnacle: " + Release.running());
    }

    static void options(Invocation call) {
        call.out()
                .line("The following options can be passed to any command:")
                .line("")
                .print(Program.globalFlags(CommandTable.root()));
    }
}
