package io.binnacle.etcdbrctl.cli;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.Program;
import io.binnacle.toolkit.cli.Log;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Command lines and logs for tests of single classes. */
public final class Invocations {
    /** A log that nobody reads. */
    public static final Log NO_LOG = new Log(new Output(OutputStream.nullOutputStream()), 0);

    /** Any free port on the loopback interface. */
    public static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private Invocations() {}

    /** A console without input and output. */
    public static Console console(Map<String, String> environment) {
        return Console.detached(environment, Path.of(""), OutputStream.nullOutputStream());
    }

    /** Parses words for a command with these flags. */
    public static Invocation of(Flag[] flags, Map<String, String> environment, String... words) throws CommandFailure {
        return Program.parse(new Command("test", "").takingDays().flags(flags), List.of(words), console(environment));
    }
}
