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
 * A cluster of different servers: each leads once, each is away for so long that only a snapshot brings it back, each
 * is killed as the leader; after every step all members have equal hashes at one revision. One thread; used once.
 */
public final class MixedProof {
    /** So little of the log is kept that a member that was away needs a snapshot. */
    private static final List<String> FLAGS = List.of("--snapshot-count=50", "--snapshot-catchup-entries=10");

    private static final int REQUESTS = 80;
    private static final int REQUESTS_AWAY = 400;

    private final List<ServerCommand> commands;
    private final Path directory;
    private final Workload workload;
    private final boolean authRecords;
    private final List<String> flags = new ArrayList<>(FLAGS);

    /**
     * Of an empty directory.
     *
     * @param authRecords whether all servers have the auth service
     * @param more flags of every member
     */
    public MixedProof(List<ServerCommand> commands, Path directory, long seed, boolean authRecords, List<String> more) {
        flags.addAll(more);
        this.commands = List.copyOf(commands);
        this.directory = directory;
        this.workload = new Workload(seed);
        this.authRecords = authRecords;
    }

    /** Runs it; the answer is empty, or what went wrong. */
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

    /** A member that was away long enough gets the database from this leader. */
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
