package io.binnacle.prove.cluster;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerLog;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.swap.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a cluster of different server implementations. Each member leads once, stays down long enough to need a
 * snapshot, and is killed while leader. After every step all members must have the same hash at the same revision, and
 * the history of concurrent clients must be linearizable. Not thread-safe; single use.
 */
public final class MixedProof {
    /** Retains so little of the log that a member that was down needs a snapshot. */
    private static final List<String> FLAGS =
            List.of("--snapshot-count=50", "--snapshot-catchup-entries=10", "--bcrypt-cost=4");

    private static final int REQUESTS = 80;
    private static final int REQUESTS_AWAY = 150;
    private static final Duration WITNESS_PACE = Duration.ofMillis(50);

    private final List<ServerCommand> commands;
    private final Path directory;
    private final long seed;
    private final Workload workload;
    private final boolean authRecords;
    private final List<String> flags = new ArrayList<>(FLAGS);

    /**
     * The directory must be empty.
     *
     * @param authRecords whether all servers implement the auth service
     * @param more additional flags for every member
     */
    public MixedProof(List<ServerCommand> commands, Path directory, long seed, boolean authRecords, List<String> more) {
        flags.addAll(more);
        this.commands = List.copyOf(commands);
        this.directory = directory;
        this.seed = seed;
        this.workload = new Workload(seed);
        this.authRecords = authRecords;
    }

    /** Runs the proof. Returns a description of the failure, or empty on success. */
    public Optional<String> run() throws StartFailure {
        try (Cluster cluster = Cluster.found(directory, commands, flags);
                Witnesses witnesses = Witnesses.light(cluster, WITNESS_PACE, seed)) {
            for (int member = 0; member < cluster.size(); member++) {
                cluster.lead(member);
                work(cluster, witnesses, REQUESTS);
                cluster.requireEqualHashes();
            }
            for (int member = 0; member < cluster.size(); member++) {
                for (int leader = 0; leader < cluster.size(); leader++) {
                    if (leader != member) bringBack(cluster, witnesses, member, leader);
                }
            }
            for (int member = 0; member < cluster.size(); member++) {
                cluster.lead(member);
                work(cluster, witnesses, REQUESTS);
                cluster.kill(member);
                work(cluster, witnesses, REQUESTS);
                cluster.start(member, commands.get(member));
                cluster.requireEqualHashes();
            }
            witnesses.stop();
            return witnesses.wrong(cluster);
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Keeps a member down long enough that it receives a snapshot from the given leader. */
    private void bringBack(Cluster cluster, Witnesses witnesses, int member, int leader) throws StartFailure {
        cluster.stop(member);
        cluster.lead(leader);
        work(cluster, witnesses, REQUESTS_AWAY);
        cluster.start(member, commands.get(member));
        cluster.requireEqualHashes();
        // etcd keeps its whole log for 30 s after sending a snapshot, so only its first one is certain.
        if (cluster.process(leader).log().contains("skip compaction since there is an inflight snapshot")) return;
        ServerLog log = cluster.process(member).log();
        Waiting.until("a snapshot at m" + member, Duration.ofSeconds(10), () -> log.contains("applied snapshot"));
    }

    private void work(Cluster cluster, Witnesses witnesses, int requests) {
        int leader = cluster.awaitLeader();
        try (EtcdClient client = new EtcdClient(cluster.address(leader), "")) {
            witnesses.events().resume(client);
            workload.run(client, requests, authRecords, witnesses.events()::at);
        }
    }
}
