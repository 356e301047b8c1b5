package io.binnacle.prove.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Check;
import io.binnacle.command.CommandFailure;
import io.binnacle.prove.client.Facts;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Backs up one history through a {@link BackupUnderFaults} and restores random revisions of it. One more restore is
 * killed and resumed. A server must find the original's keys, leases and users in that directory, and its own backups
 * must go on in a timeline that names its origin.
 */
public final class BackupProof {
    private static final List<String> SERVER_FLAGS =
            List.of("--unsafe-no-fsync", "--bcrypt-cost=4", "--max-txn-ops=" + RandomHistory.TXN_OPS_MAX);

    private final ServerCommand source;
    private final ServerCommand other;
    private final BackupFolder folder;
    private final Random random;

    private BackupProof(ServerCommand source, ServerCommand other, Path directory, long seed) {
        this.source = source;
        this.other = other;
        this.folder = new BackupFolder(directory);
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Restores {@code count} revisions, half of them from each server. Returns what went wrong, if anything. */
    public static Optional<String> run(ServerCommand server, ServerCommand etcd, Path directory, long seed, int count)
            throws StartFailure {
        for (int turn = 0; turn < 2; turn++) {
            ServerCommand source =
                    turn == 0 ? etcd : server.under("env", "BINNACLE_JAVA_OPTS=" + BackupFolder.SHORT_RUN);
            try {
                Path own = Files.createDirectory(directory.resolve("history" + turn));
                new BackupProof(source, etcd, own, 2 * seed + turn).prove((count + turn) / 2);
            } catch (IOException | CommandFailure | IllegalStateException e) {
                StringWriter trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                return Optional.of("backing up " + source.name() + ": " + trace);
            } catch (InterruptedException e) {
                throw Waiting.interrupted(e);
            }
        }
        return Optional.empty();
    }

    private void prove(int count) throws IOException, InterruptedException, CommandFailure, StartFailure {
        BackupUnderFaults.Outcome outcome;
        List<RandomHistory.Moment> moments;
        try (Cluster cluster = Cluster.found(folder.directory(), List.of(source, other), SERVER_FLAGS);
                RandomHistory history = new RandomHistory(cluster.address(0), random.nextLong())) {
            outcome = new BackupUnderFaults(cluster, history, folder, random).run();
            moments = new ArrayList<>(history.moments().values());
        }
        folder.requireHonest(1);
        Set<RandomHistory.Moment> chosen = new LinkedHashSet<>(outcome.landmarks());
        chosen.add(moments.getLast());
        Collections.shuffle(moments, random);
        chosen.addAll(moments);
        Check.that(chosen.size() >= count, "the history has only %s moments", chosen.size());
        for (RandomHistory.Moment moment : List.copyOf(chosen).subList(0, count)) folder.requireRestores(moment);
        goOn(restoreDespiteKill(outcome.facts().revision()), outcome.facts());
    }

    private Path restoreDespiteKill(long revision) throws IOException, InterruptedException {
        Path parent = Files.createDirectory(folder.directory().resolve("restored"));
        Path data = parent.resolve("data");
        // The member comes back at another address, where it might be a drill.
        List<String> flags =
                folder.flags("--data-dir=" + data, "--to-revision=" + revision, "--bump-revision=0", "--accept");
        Process process = folder.start("restore", flags);
        try {
            Waiting.until(
                    "the restore's first file",
                    EmbeddedWriter.PATIENCE,
                    Duration.ofMillis(2),
                    () -> !process.isAlive() || Check.present(parent.toFile().list()).length > 0);
            process.waitFor(random.nextInt(250), TimeUnit.MILLISECONDS);
        } finally {
            process.destroyForcibly().waitFor();
        }
        if (process.exitValue() != 0) folder.run("restore", flags).output();
        System.out.println("a restore of " + source.name()
                + (process.exitValue() == 0 ? " ended before its kill" : " was killed and resumed"));
        return data;
    }

    private void goOn(Path data, Facts expected)
            throws IOException, InterruptedException, CommandFailure, StartFailure {
        ServerSetup setup =
                ServerSetup.continuing(data, "default", "http://localhost:2380").withFlags(SERVER_FLAGS);
        RandomHistory.Moment last;
        try (ServerProcess _ = ServerProcess.start(source, setup);
                RandomHistory history = new RandomHistory(setup.clientAddress(), random.nextLong())) {
            history.client().awaitReads();
            List<String> differences = expected.differences(Facts.of(history.client()));
            Check.that(differences.isEmpty(), "the restored server differs: %s", differences);
            try (EmbeddedWriter writer = new EmbeddedWriter(folder, setup.clientAddress())) {
                writer.settle();
                history.steps(10);
                history.calm();
                last = history.steps(1);
                writer.settle();
            }
        }
        folder.requireHonest(2);
        try (Archive archive = folder.archive()) {
            Fact.Began origin = Check.present(archive.catalog().current()).origin();
            Check.that(
                    origin.parentRevision() == expected.revision(), "the new timeline has a wrong origin: %s", origin);
        }
        folder.requireRestores(last, "--latest");
    }
}
