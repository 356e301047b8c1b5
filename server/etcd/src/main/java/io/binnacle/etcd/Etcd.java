package io.binnacle.etcd;

import io.binnacle.base.Parallelism;
import io.binnacle.base.Release;
import io.binnacle.base.Threads;
import io.binnacle.client.dns.NameCache;
import io.binnacle.command.ShownLine;
import io.binnacle.etcd.config.DiscoveryFlags;
import io.binnacle.etcd.config.ImageLayouts;
import io.binnacle.etcd.config.LogFlags;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.config.TakeoverGuard;
import io.binnacle.etcd.discovery.DiscoveryService;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.ConfigFile;
import io.binnacle.etcd.flags.FlagError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.flags.OwnFlags;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import io.binnacle.etcd.log.Markers;
import io.binnacle.etcd.memory.HeapSizer;
import io.binnacle.etcd.memory.MemoryLimit;
import io.binnacle.etcd.proxy.ProxyCommand;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Signal;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.proxy.tcp.GatewayCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code etcd} program: reads flags and environment variables and runs one member until a signal arrives. Exit
 * codes match etcd: 0 for help and version, 1 for a bad configuration or directory, 2 for flag syntax errors. After a
 * signal, the process terminates with that signal.
 */
public final class Etcd {

    private static final Logger LOG = LoggerFactory.getLogger(Etcd.class);
    private static final long RAFT_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

    private Etcd() {}

    /** Runs until terminated by a signal. */
    public static void main(String[] arguments) throws ConfigError {
        Parallelism.PROCESS.limitLibraries();
        Thread.setDefaultUncaughtExceptionHandler(Threads.handler(LOG::error)); // for the threads of libraries
        nameProcess();
        HeapSizer.start();
        launch(Arrays.asList(arguments), System.getenv());
    }

    /** Scripts and monitors look for a process with etcd's name. */
    private static void nameProcess() {
        try {
            Files.writeString(Path.of("/proc/self/comm"), "etcd", StandardOpenOption.WRITE);
        } catch (IOException notLinux) {
            // The launcher has still put that name on the command line.
        }
    }

    /** Takes over the process. Returns once the member serves, and exits if there is none to run. */
    public static void launch(List<String> arguments, Map<String, String> environment) throws ConfigError {
        Ending ending = Ending.prepared();
        NameCache.disable();
        Logs.setUp(LogSettings.BUILT_IN);
        Thread.currentThread().setUncaughtExceptionHandler(Threads.handler(Etcd::crashed));
        int code = run(arguments, environment, ending);
        if (code >= 0) System.exit(code);
    }

    /** Ends the process, which the agents' threads would otherwise keep alive without serving anyone. */
    private static void crashed(String message, Throwable cause) {
        try {
            Logs.failedAtExit(message, cause);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Starts the member. Returns an exit code, or -1 if it is running. */
    private static int run(List<String> arguments, Map<String, String> environment, Ending ending) {
        Runnable ready = () -> InitDaemon.ready(environment.get("NOTIFY_SOCKET"));
        if (!arguments.isEmpty() && arguments.getFirst().equals("gateway")) {
            Signal.ignoreStray();
            return new GatewayCommand(System.out, System.err, ready).run(arguments);
        }
        if (!arguments.isEmpty() && arguments.getFirst().equals("grpc-proxy")) {
            Signal.ignoreStray();
            return new ProxyCommand(System.out, System.err, ready).run(arguments);
        }
        Flags flags;
        try {
            flags = Flags.parse(arguments);
        } catch (FlagError wrong) {
            System.err.println(wrong.getMessage());
            System.err.print(helpText("usage.txt"));
            return 2;
        }
        if (flags.helpAsked()) {
            System.err.print(helpText("usage.txt"));
            System.out.print(helpText("flags.txt") + OwnFlags.help());
            return 0;
        }
        if (flags.strays().isEmpty() && flags.bool("version", false)) {
            System.out.println("etcd Version: " + SemVer.SERVER);
            System.out.println("Git SHA: Binnacle " + Release.running());
            System.out.println("Go Version: Java " + System.getProperty("java.version"));
            System.out.println("Go OS/Arch: " + StartLine.os() + "/" + StartLine.architecture());
            return 0;
        }
        ServerConfig config;
        try {
            config = configure(flags, environment, Logs::setUp);
        } catch (ConfigError wrong) {
            return refused(wrong, arguments);
        }
        logArguments(arguments);
        config.network().defaultHost().log();
        if (!List.of("on", "off", "auto").contains(environment.getOrDefault("BINNACLE_MINCORE", "auto"))) {
            LOG.warn("ignored BINNACLE_MINCORE, which must be on, off or auto");
        }

        return serve(config, arguments, ending, ready);
    }

    /** A part of etcd's own help, which users and scripts expect. It is stored as a resource next to this class. */
    private static String helpText(String name) {
        try (InputStream in = Etcd.class.getResourceAsStream(name)) {
            if (in == null) throw new IllegalStateException("no " + name + " beside " + Etcd.class);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Callback that configures logging as soon as the settings are known. */
    @FunctionalInterface
    public interface LogSetUp {
        void accept(LogSettings settings) throws ConfigError;
    }

    /** Reports the error the way etcd does. */
    private static int refused(ConfigError wrong, List<String> arguments) {
        switch (wrong.kind()) {
            case PLAIN -> {
                Logs.flush(); // earlier log lines must appear first
                System.err.println(wrong.getMessage());
            }
            case PANIC -> LOG.atError().addMarker(Markers.PANIC).log(wrong.getMessage());
            case SHADOWED ->
                LOG.atError()
                        .addMarker(Markers.FATAL)
                        .addKeyValue("environment-variable", wrong.variable())
                        .log(wrong.getMessage());
            case REFUSED, NO_CLIENT_URLS -> {
                logArguments(arguments);
                LOG.atWarn().addKeyValue("error", wrong.getMessage()).log("failed to verify flags");
                if (wrong.kind() == ConfigError.Kind.NO_CLIENT_URLS) {
                    LOG.atWarn().addKeyValue("error", wrong.getMessage()).log("advertise client URLs are not set");
                }
            }
        }
        return wrong.exitCode();
    }

    /**
     * Builds the configuration from the file, or from flags and environment variables, and configures logging
     * accordingly.
     *
     * @throws ConfigError for the first error, in etcd's validation order
     */
    public static ServerConfig configure(Flags given, Map<String, String> environment, LogSetUp logs)
            throws ConfigError {
        if (!given.strays().isEmpty()) throw ConfigError.stray(given.strays());
        // A config file replaces all other flags and variables, so check for one before logging anything about them.
        String named = given.text("config-file", "");
        String file = named.isEmpty() ? environment.getOrDefault(Flags.variable("config-file"), "") : named;
        Optional<ImageLayouts> image = ImageLayouts.of(environment);
        if (file.isEmpty() && image.isPresent()) file = image.orElseThrow().configFile();
        Flags flags = file.isEmpty() ? given : ConfigFile.read(file);
        if (file.isEmpty()) takeEnvironment(flags, environment);
        LogSettings log = LogFlags.settings(flags);
        logs.accept(log);
        try {
            flags.takeOldNames((old, now) -> LOG.atWarn()
                    .addKeyValue("flag", "--" + old)
                    .addKeyValue("instead", now)
                    .log("the flag was renamed in etcd 3.6"));
            List<Path> searched = image.isPresent() ? image.orElseThrow().locateData(flags) : List.of();
            image.ifPresent(layouts -> layouts.chooseClientUrls(flags));
            ServerConfig config = ServerConfig.of(flags);
            TakeoverGuard.check(environment, config, searched);
            if (flags.ofFile()) sayLoaded(file, flags, environment);
            warnOfDeprecated(flags);
            for (String name : flags.harmless()) {
                LOG.atWarn().addKeyValue("flag", name).log("the flag has no effect in this release");
            }
            for (String gate : config.gates().withoutEffect()) {
                LOG.atWarn().addKeyValue("feature-gate", gate).log("the feature gate has no effect in this release");
            }
            return config;
        } catch (ConfigError wrong) {
            if (flags.ofFile()) {
                // As in etcd, errors in a config file are reported without applying the file's log settings.
                logs.accept(LogSettings.BUILT_IN);
            } else {
                warnOfDeprecated(flags);
            }
            throw wrong;
        }
    }

    private static void takeEnvironment(Flags flags, Map<String, String> environment) throws ConfigError {
        Map<String, String> variables = new LinkedHashMap<>(environment);
        String special = variables.remove("ETCD_VERSION");
        if (special != null && !special.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("key", "ETCD_VERSION")
                    .addKeyValue("value", special)
                    .log("cannot set special environment variable");
        }
        flags.takeEnvironment(
                variables,
                (name, value) -> LOG.atInfo()
                        .addKeyValue("variable-name", name)
                        .addKeyValue("variable-value", ShownLine.value(name, value))
                        .log("recognized and used environment variable"),
                variable -> LOG.atWarn()
                        .addKeyValue("environment-variable", variable)
                        .log("unrecognized environment variable"));
        for (String name : new String[] {"raft-read-timeout", "raft-write-timeout"}) {
            if (flags.isSet(name) && flags.number(name, 0) < RAFT_TIMEOUT_NANOS_MIN) {
                LOG.info("{} increased to minimum value: 5s", name);
            }
        }
        if (flags.text("discovery-fallback", "exit").equals("proxy")) {
            throw new ConfigError("v2 proxy is deprecated, and --discovery-fallback can't be configured as \"proxy\"");
        }
    }

    private static void sayLoaded(String file, Flags flags, Map<String, String> environment) {
        LOG.atInfo()
                .addKeyValue("path", file)
                .log("loaded server configuration, other configuration command line flags and "
                        + "environment variables will be ignored if provided");
        for (String key : flags.unknownKeys()) {
            LOG.atWarn()
                    .addKeyValue("key", key)
                    .addKeyValue("path", file)
                    .log("unknown key in the configuration file; ignored");
        }
        for (String variable : OwnFlags.variablesIn(environment)) {
            LOG.atWarn()
                    .addKeyValue("environment-variable", variable)
                    .addKeyValue("path", file)
                    .log("the environment variable is ignored; set its key in the configuration file");
        }
    }

    private static void warnOfDeprecated(Flags flags) {
        if (flags.isSet("max-snapshots")) {
            LOG.warn("--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.");
        }
        if (flags.isSet("v2-deprecation")) {
            LOG.warn("--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced,"
                    + " ignoring user input.");
        }
    }

    private static void logArguments(List<String> arguments) {
        LOG.atInfo().addKeyValue("args", commandLine(arguments)).log("Running: ");
    }

    private static List<String> commandLine(List<String> arguments) {
        List<String> all = ShownLine.of(arguments);
        all.addFirst("etcd");
        return all;
    }

    private static int serve(ServerConfig config, List<String> arguments, Ending ending, Runnable ready) {
        if (!MemoryLimit.ofProcess().check()) return 1;
        List<String> commandLine = commandLine(arguments);
        if (config.directories().dataDirDefaulted()) {
            LOG.atWarn()
                    .addKeyValue(
                            "data-dir",
                            config.directories().dataDir().getFileName().toString())
                    .log("'data-dir' was empty; using default");
        }
        int unusable = DirectoryLog.identify(config.directories().dataDir());
        if (unusable != 0) return unusable;
        config.warnAgain();
        DirectoryLog.warnOfMode(config.directories().dataDir());
        DirectoryLog.warnOfMode(config.directories().dataDir().resolve(DataLayout.MEMBER));
        DirectoryLog.warnOfMode(config.directories().dataDir().resolve(DataLayout.SNAP));
        try {
            Signal.ignoreStray();
            Signal.heedIgnored();
            if (!config.ops().keepCompilerPriority()) CompilerPriority.lower();
            Supervisor server = new Supervisor(
                    config,
                    Machine.SERVER,
                    commandLine,
                    why -> Runtime.getRuntime().halt(1),
                    () -> {
                        // an agent cannot wait for itself to stop
                        Threads.platform("removed", Etcd::crashed).start(() -> System.exit(0));
                    });
            HeapSizer.follow(server::heldBytes);
            ending.closing(signal -> {
                signal.ifPresent(which -> LOG.atInfo()
                        .addKeyValue("signal", which.name().toLowerCase(Locale.ROOT))
                        .log("received signal; shutting down"));
                server.end(Server::close);
            });
            return serveWhenReady(server, ready);
        } catch (StartError refused) {
            return refused(refused, config.discovery());
        } catch (IOException | UncheckedIOException failed) {
            LOG.atError().addKeyValue("error", failed.getMessage()).log("bootstrap failed");
            return failed(failed.getMessage());
        } catch (IllegalStateException damaged) {
            LOG.atError().setCause(damaged).log("bootstrap failed");
            return failed(damaged.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return failed("interrupted");
        }
    }

    /** Errors in the client listener setup surface only here, when the member is already running. */
    private static int serveWhenReady(Supervisor server, Runnable ready) throws InterruptedException {
        try {
            server.awaitServing();
            server.awaitPromotion();
            ready.run();
            return -1;
        } catch (StartError unusable) {
            LOG.atError()
                    .addKeyValue("error", unusable.getMessage())
                    .log("setting up serving from embedded etcd failed.");
            LOG.atError()
                    .addMarker(Markers.FATAL)
                    .addKeyValue("error", unusable.getMessage())
                    .log("listener failed");
            return unusable.exitCode();
        }
    }

    /** Logs why the member cannot start. Problems with its own data have already been logged. */
    private static int refused(StartError refused, DiscoveryFlags discovery) {
        if (String.valueOf(refused.getMessage()).startsWith(DiscoveryService.REFUSED)) {
            LOG.atWarn()
                    .addKeyValue("discovery-token", discovery.token())
                    .addKeyValue("discovery-endpoints", discovery.endpoints())
                    .addKeyValue("error", refused.getMessage())
                    .log("failed to bootstrap; discovery token was already used");
            LOG.warn("do not reuse discovery token; generate a new one to bootstrap a cluster");
            return refused.exitCode();
        }
        if (refused.file().isEmpty()) {
            failed(refused.getMessage());
        } else {
            Throwable cause = refused.getCause();
            LOG.atError()
                    .addMarker(Markers.PANIC)
                    .addKeyValue("path", refused.file())
                    .addKeyValue("error", cause == null ? refused.getMessage() : cause.getMessage())
                    .log("failed to open database");
        }
        return refused.exitCode();
    }

    private static int failed(@Nullable String why) {
        boolean noValidity = String.valueOf(why).startsWith("selfSignedCertValidity");
        LOG.atError()
                .addMarker(Markers.FATAL)
                .addKeyValue("error", why)
                .log(noValidity ? "failed to get peer self-signed certs" : "discovery failed");
        return 1;
    }
}
