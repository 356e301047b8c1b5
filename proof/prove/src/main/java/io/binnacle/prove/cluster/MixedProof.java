package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.MoveLeaderResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.swap.Workload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a cluster of different server implementations. Each member leads once, stays down long enough to need a
 * snapshot, and is killed while leader. After every step all members must have the same hash at the same revision. Not
 * thread-safe; single use.
 */
public final class MixedProof {
    /** Retains so little of the log that a member that was down needs a snapshot. */
    private static final List<String> FLAGS = List.of("--snapshot-count=50", "--snapshot-catchup-entries=10");

    private static final int REQUESTS = 80;
    private static final int REQUESTS_AWAY = 400;

    private final List<ServerCommand> commands;
    private final Path directory;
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
        this.workload = new Workload(seed);
        this.authRecords = authRecords;
    }

    /** Runs the proof. Returns a description of the failure, or empty on success. */
    public Optional<String> run() throws StartFailure {
        try (Cluster cluster = Cluster.found(directory, commands, flags)) {
            for (int member = 0; member < cluster.size(); member++) {
                lead(cluster, member);
                work(cluster, REQUESTS);
                cluster.awaitEqualHashes();
            }
            for (int member = 0; member < cluster.size(); member++) {
                for (int leader = 0; leader < cluster.size(); leader++) {
                    if (leader != member) bringBack(cluster, member, leader);
                }
            }
            for (int member = 0; member < cluster.size(); member++) {
                lead(cluster, member);
                work(cluster, REQUESTS);
                cluster.kill(member);
                work(cluster, REQUESTS);
                cluster.start(member, commands.get(member));
                cluster.awaitEqualHashes();
            }
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Keeps a member down long enough that it receives a snapshot from the given leader. */
    private void bringBack(Cluster cluster, int member, int leader) throws StartFailure {
        cluster.stop(member);
        lead(cluster, leader);
        work(cluster, REQUESTS_AWAY);
        cluster.start(member, commands.get(member));
        cluster.awaitEqualHashes();
    }

    private void work(Cluster cluster, int requests) {
        int leader = cluster.awaitLeader();
        try (EtcdClient client = new EtcdClient(cluster.address(leader), "")) {
            workload.run(client, requests, authRecords);
        }
    }

    private static void lead(Cluster cluster, int member) {
        int leader = cluster.awaitLeader();
        if (leader == member) return;
        StatusResponse target = cluster.client(member).status().orThrow();
        MoveLeaderRequest move = MoveLeaderRequest.newBuilder()
                .setTargetID(target.getHeader().getMemberId())
                .build();
        cluster.client(leader)
                .call("/etcdserverpb.Maintenance/MoveLeader", move, MoveLeaderResponse.parser())
                .orThrow();
        int now = cluster.awaitLeader();
        if (now != member) throw new IllegalStateException("m" + member + " was to lead, m" + now + " does");
    }
}
