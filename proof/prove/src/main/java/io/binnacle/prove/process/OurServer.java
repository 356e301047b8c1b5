package io.binnacle.prove.process;

import io.binnacle.base.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** This repository's server, {@code bin/etcd}. Thread-safe. */
public final class OurServer {
    private OurServer() {}

    /** The server's command, or empty if it has not been built. {@code BINNACLE_SERVER} overrides the launcher. */
    public static Optional<ServerCommand> find() {
        String named = System.getenv().getOrDefault("BINNACLE_SERVER", "");
        Path launcher = named.isEmpty() ? Repository.root().resolve("bin/etcd") : Path.of(named);
        return Files.isExecutable(launcher)
                ? Optional.of(new ServerCommand("binnacle", Release.ETCD, List.of(launcher.toString())))
                : Optional.empty();
    }
}
