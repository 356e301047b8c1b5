package io.binnacle.prove.process;

import io.binnacle.base.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** This repository's server, {@code bin/etcd}. Thread-safe. */
public final class OurServer {

    /** The name of {@link #onSlowDisks}. */
    public static final String ON_SLOW_DISKS = "binnacle on slow disks";

    /** The name of {@link #onlyAsStandby}. */
    public static final String ONLY_AS_STANDBY = "binnacle as a standby";

    private static final Duration TRAINING_MAX = Duration.ofMinutes(10);

    private static boolean trained; // guarded by the class

    private OurServer() {}

    /** The server, for a run of {@code twins} in which it has no cluster of its own. */
    public static Optional<ServerCommand> onlyAsStandby() {
        return find().map(server -> new ServerCommand(ONLY_AS_STANDBY, server.version(), server.command()));
    }

    /** The server on a disk whose speed keeps changing. */
    public static ServerCommand onSlowDisks() {
        Path launcher = Repository.root().resolve("proof/interop/slow-member");
        return new ServerCommand(ON_SLOW_DISKS, Release.ETCD, List.of(launcher.toString()));
    }

    /**
     * The server's command, or empty if it has not been built. {@code BINNACLE_SERVER} overrides the launcher, and the
     * property {@code server.jvm.options} adds options for its JVM. With {@code BINNACLE_AOT=now}, the first call
     * builds the class cache, which can take a minute.
     */
    public static Optional<ServerCommand> find() {
        String named = System.getenv().getOrDefault("BINNACLE_SERVER", "");
        Path launcher = named.isEmpty() ? Repository.root().resolve("bin/etcd") : Path.of(named);
        if (!Files.isExecutable(launcher)) return Optional.empty();
        String options = System.getProperty("server.jvm.options", "");
        ServerCommand plain = new ServerCommand("binnacle", Release.ETCD, List.of(launcher.toString()));
        ServerCommand server = options.isEmpty() ? plain : plain.withJvmOptions(options);
        if ("now".equals(System.getenv("BINNACLE_AOT"))) train(server.command());
        return Optional.of(server);
    }

    /** Has the launcher build its class cache, or the first server would spend the time of its start on that. */
    private static synchronized void train(List<String> command) {
        if (trained) return;
        List<String> line = new ArrayList<>(command);
        line.add("--version");
        ToolRun.of(line, "", Map.of(), TRAINING_MAX).output();
        trained = true;
    }
}
