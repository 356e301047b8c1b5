package io.binnacle.etcd.proxy;

import io.binnacle.base.Threads;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.ShownLine;
import io.binnacle.etcd.config.TlsFlags;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.proxy.tcp.SubCommands;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The {@code etcd grpc-proxy} and {@code etcd grpc-proxy start} commands. Output, flags and exit codes match etcd.
 *
 * @param ready runs once the proxy accepts clients
 */
public record ProxyCommand(OutputStream out, PrintStream err, Runnable ready) {

    /** Runs a command line starting with {@code grpc-proxy} to completion and returns the exit code. */
    public int run(List<String> line) {
        return SubCommands.run(
                new Command("grpc-proxy <subcommand>", "grpc-proxy related command")
                        .children(new Command("start", "start the grpc proxy")
                                .flags(ProxyFlags.all())
                                .runs(this::start)),
                line,
                out,
                err);
    }

    private void start(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        try {
            check(flags);
            if (flags.bool("debug")) {
                Logs.setUp(new LogSettings("debug", List.of("stderr"), false, null));
            }
            ProxyProcess proxy = ProxyProcess.start(flags, ShownLine.of(call.line()));
            Runtime.getRuntime()
                    .addShutdownHook(
                            Threads.platform("proxy", Logs::failedAtExit).unstarted(proxy::close));
            ready.run();
            new CountDownLatch(1).await(); // until a signal terminates the process
        } catch (ConfigError | StartError | IOException | GeneralSecurityException refused) {
            call.err().print(refused.getMessage() + "\n");
            throw CommandFailure.silent(1);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the checks that depend only on the flags, in etcd's order. */
    private static void check(FlagValues flags) throws ConfigError {
        for (String name : new String[] {"tls-min-version", "tls-max-version"}) {
            try {
                var unused = TlsFlags.version(flags.string(name));
            } catch (ConfigError wrong) {
                throw new ConfigError(name + " is invalid: " + wrong.getMessage());
            }
        }
        var unused = TlsFlags.versions(flags.string("tls-min-version"), flags.string("tls-max-version"));
        boolean listed = !flags.string("resolver-prefix").isEmpty();
        long seconds = flags.number("resolver-ttl");
        if (listed && seconds < 1) throw new ConfigError("invalid resolver-ttl " + seconds);
        if (!listed && seconds > 0) throw new ConfigError("invalid resolver-prefix \"\"");
        if (listed && flags.string("advertise-client-url").isEmpty()) {
            throw new ConfigError("invalid advertise-client-url \"\"");
        }
    }
}
