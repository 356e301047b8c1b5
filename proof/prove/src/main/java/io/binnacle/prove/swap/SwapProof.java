package io.binnacle.prove.swap;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Facts;
import io.binnacle.prove.client.RandomWrites;
import io.binnacle.prove.cluster.Downgrade;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seeded history on a data directory that is passed between Binnacle and etcd 3.7, with etcd 3.6 at the start
 * and end. After each swap the new server must report the same facts as the previous one, and the file must pass
 * {@code etcdutl} and {@code bbolt check}. Not thread-safe; single use.
 */
public final class SwapProof {
    private static final int REQUESTS_MAX = 60;
    private static final int STOPPED_BY_SIGNAL = 128 + 15;
    private static final Duration VERSION_MAX = Duration.ofSeconds(30);

    /** The on-disk format, which determines which servers can take over the directory next. */
    private enum Level {
        V36,
        V37
    }

    private final ServerCommand ours;
    private final RealEtcd newer;
    private final RealEtcd older;
    private final ServerSetup setup;
    private final Random random;
    private final RandomWrites workload;
    private final List<String> story = new ArrayList<>();
    private @Nullable Facts last;

    /**
     * @param ours the server under test; passing real etcd 3.7 instead validates the harness
     * @param directory an empty directory
     */
    public SwapProof(ServerCommand ours, RealEtcd newer, RealEtcd older, Path directory, long seed) {
        this.ours = ours;
        this.newer = newer;
        this.older = older;
        this.setup = ServerSetup.recorded(directory.resolve("data"), List.of());
        this.random = new Random(seed);
        this.workload = new RandomWrites(seed);
    }

    /** Runs the history. Returns the failure and the steps leading to it, or empty on success. */
    public Optional<String> run(boolean olderFirst, boolean olderLast) {
        try {
            if (olderFirst) turn(older.server(), Level.V36);
            int swaps = 2 + random.nextInt(3);
            boolean oursNext = random.nextBoolean();
            for (int i = 0; i < swaps; i++) {
                turn(oursNext ? ours : newer.server(), Level.V37);
                oursNext = !oursNext;
            }
            refuseOlder();
            if (olderLast) {
                downgrade();
                turn(older.server(), Level.V36);
                turn(ours, Level.V37);
            }
            return Optional.empty();
        } catch (StartFailure | IllegalStateException e) {
            return Optional.of(e.getMessage() + "\n  story: " + String.join(", ", story));
        }
    }

    private void turn(ServerCommand owner, Level level) throws StartFailure {
        story.add(owner.name());
        boolean killed;
        try (Node member = Node.serving(owner, setup)) {
            EtcdClient client = member.client();
            check("taking over", Facts.of(client));
            Downgrade.awaitStorageVersion(client, level == Level.V36 ? "3.6.0" : "3.7.0");
            if (level == Level.V36) {
                Waiting.until(
                        "the end of the downgrade",
                        VERSION_MAX,
                        () -> !client.status().orThrow().getDowngradeInfo().getEnabled());
            }
            int requests = 5 + random.nextInt(REQUESTS_MAX);
            story.add(requests + " requests");
            workload.run(client, requests);
            last = Facts.of(client);
            killed = random.nextInt(3) == 0;
            if (killed) {
                member.kill();
            } else {
                stop(member.process());
            }
        }
        story.add(killed ? "killed" : "stopped");
        soundFile(killed);
    }

    private void check(String when, Facts now) {
        if (last != null) {
            // The new server is sampled at the same revisions, since they depend only on the current and compact
            // revisions.
            List<String> differences = last.differences(now);
            if (!differences.isEmpty()) throw new IllegalStateException(when + ": " + String.join("; ", differences));
        }
    }

    /**
     * After a kill the file may lag the log, so only its integrity is checked. After a graceful stop it must hold
     * everything.
     */
    private void soundFile(boolean killed) {
        String db = database();
        newer.checkPages(Path.of(db));
        String status = status();
        String hash = ToolRun.of(newer.utl(), "hashkv", db, "-w", "json").output();
        Facts facts = last;
        if (!killed && facts != null) {
            String wanted = "\"hash\":" + Integer.toUnsignedString(facts.newestHash());
            if (!status.contains("\"revision\":" + facts.revision() + ",") || !hash.contains(wanted)) {
                throw new IllegalStateException("etcdutl: " + status.strip() + " " + hash.strip() + ", server: "
                        + facts.revision() + " " + wanted);
            }
        }
    }

    /** etcd 3.6 must reject a 3.7 directory that was not downgraded, with the recorded message. */
    private void refuseOlder() {
        try (ServerProcess server = ServerProcess.launch(older.server(), setup)) {
            Integer exit = server.awaitExit(Duration.ofSeconds(30));
            if (exit == null || exit != 1 || !server.log().contains("version \\\"3.7.0\\\" is not supported")) {
                throw new IllegalStateException("etcd 3.6 on a 3.7 directory: exit " + exit + "\n"
                        + server.log().tail(5));
            }
        }
        story.add("refused by " + older.version());
    }

    private void downgrade() throws StartFailure {
        try (Node member = Node.serving(newer.server(), setup)) {
            ServerProcess server = member.process();
            EtcdClient client = member.client();
            check("before the downgrade", Facts.of(client));
            Downgrade.awaitStorageVersion(client, "3.7.0");
            Downgrade.enable(client);
            Downgrade.awaitReady(client, server.log());
            stop(server);
            String status = status();
            if (!status.contains("\"version\":\"3.6.0\"")) {
                throw new IllegalStateException("said storage version 3.6.0 and left " + status.strip() + "; its log:\n"
                        + server.log().tail(60));
            }
        }
        story.add("downgrade enabled");
    }

    /** A server that exits for any reason other than the signal has not flushed its state. */
    private static void stop(ServerProcess server) {
        int exit = server.stop();
        if (exit != 0 && exit != STOPPED_BY_SIGNAL) {
            throw new IllegalStateException(server.command().name() + " ended with " + exit + " when stopped:\n"
                    + server.log().tail(30));
        }
    }

    private String status() {
        return ToolRun.of(newer.utl(), "snapshot", "status", database(), "-w", "json")
                .output();
    }

    private String database() {
        return setup.dataDir().resolve("member/snap/db").toString();
    }
}
