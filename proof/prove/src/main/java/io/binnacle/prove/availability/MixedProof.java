package io.binnacle.prove.availability;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.RandomWrites;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.HistoryClients;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    private static final Duration RECORDER_PACE = Duration.ofMillis(50);

    private final List<ServerCommand> commands;
    private final Cluster cluster;
    private final Drill drill;
    private final RandomWrites workload;

    private MixedProof(List<ServerCommand> commands, Drill drill, long seed) {
        this.commands = commands;
        this.cluster = drill.cluster;
        this.drill = drill;
        this.workload = new RandomWrites(seed);
    }

    /**
     * Runs the proof in an empty directory. Returns a description of the failure, or empty on success.
     *
     * @param more additional flags for every member
     */
    public static Optional<String> run(List<ServerCommand> commands, Path directory, long seed, List<String> more)
            throws StartFailure, IOException {
        List<String> flags = Stream.concat(FLAGS.stream(), more.stream()).toList();
        Cluster cluster = Cluster.found(directory, commands, flags);
        HistoryClients recorders = HistoryClients.light(cluster, RECORDER_PACE, seed);
        return Drill.run(cluster, recorders, drill -> new MixedProof(commands, drill, seed).play());
    }

    private void play() throws StartFailure {
        for (int member = 0; member < cluster.size(); member++) {
            cluster.lead(member);
            work(REQUESTS);
            cluster.requireEqualHashes();
        }
        for (int member = 0; member < cluster.size(); member++) {
            for (int leader = 0; leader < cluster.size(); leader++) {
                if (leader != member) bringBack(member, leader);
            }
        }
        for (int member = 0; member < cluster.size(); member++) {
            cluster.lead(member);
            work(REQUESTS);
            cluster.kill(member);
            work(REQUESTS);
            cluster.start(member, commands.get(member));
            cluster.requireEqualHashes();
        }
        drill.checkHistory();
    }

    /** Keeps a member down long enough that it receives a snapshot from the given leader. */
    private void bringBack(int member, int leader) throws StartFailure {
        cluster.stop(member);
        cluster.lead(leader);
        work(REQUESTS_AWAY);
        cluster.start(member, commands.get(member));
        cluster.requireEqualHashes();
        // etcd keeps its whole log for 30 s after sending a snapshot, so only its first one is certain.
        if (cluster.process(leader).log().contains("skip compaction since there is an inflight snapshot")) return;
        cluster.process(member).log().await("applied snapshot", Duration.ofSeconds(10));
    }

    private void work(int requests) {
        int leader = cluster.awaitLeader();
        try (EtcdClient client = new EtcdClient(cluster.address(leader), "")) {
            drill.recorders.events().resume(client);
            workload.run(client, requests, drill.recorders.events()::at);
        }
    }
}
