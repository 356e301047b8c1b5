package io.binnacle.console;

import io.binnacle.embedded.EtcdCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a member, a client of it, a store for its backups and a folder for other files. */
abstract class WithMember {
    private final EtcdCluster cluster = EtcdCluster.builder().start();
    final Writer writer = new Writer(cluster);
    final String endpoint = writer.endpoint();
    final String live = "--endpoints=" + endpoint;

    @TempDir
    Path folder;

    @TempDir
    Path backups;

    @AfterEach
    final void stop() {
        writer.close();
        cluster.close();
    }

    /** Saves a snapshot into the folder. */
    final Path save(String name) {
        return Run.save(endpoint, folder.resolve(name));
    }

    final void backUp() {
        Run.backUp(endpoint, backups);
    }

    /** Runs a command on the member. */
    final Run run(Object... line) {
        return Run.of(Stream.concat(Stream.of(line), Stream.of(live)).toArray());
    }

    final RunningConsole console(Object... flags) {
        return RunningConsole.start(Stream.concat(Stream.of("--endpoints", endpoint), Stream.of(flags))
                .toArray());
    }
}
