package io.binnacle.prove.availability;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Check;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.cluster.SteadyWriters;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs three members in namespaces under continuous writes through a series of faults: an isolated leader, an isolated
 * follower, a one-way link, links that delay and drop packets, a suspended process, and all members killed at once. No
 * acknowledged write may be lost, no member may return a stale response, no isolated member may serve a linearizable
 * request at all, and etcd's Go client must miss no event and keep its lease. Not thread-safe; single use.
 */
public final class PartitionProof {
    private static final int MEMBERS = 3;

    private static final Duration RESUME_MAX = Duration.ofSeconds(30);
    private static final Duration HOLD = Duration.ofSeconds(4); // longer than any election

    private final Drill drill;
    private final Cluster cluster;
    private final Namespaces network;

    private PartitionProof(Drill drill, Namespaces network) {
        this.drill = drill;
        this.cluster = drill.cluster;
        this.network = network;
    }

    /**
     * Returns a description of the failure, or empty on success. {@code directory} must be empty, and the network must
     * have three namespaces and no cut links. {@code etcd} supplies the Go client.
     */
    public static Optional<String> run(ServerCommand command, RealEtcd etcd, Namespaces network, Path directory)
            throws StartFailure, IOException {
        List<ServerCommand> commands = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) commands.add(network.inside(i, command));
        var setups = ServerSetup.cluster(member -> directory.resolve("m" + member), network.hosts(), List.of());
        Cluster cluster = Cluster.start(setups, commands);
        return Drill.run(cluster, new Drill.Writers(4, Duration.ofMillis(500), 60, RESUME_MAX), drill -> {
            try (GoClients clients = new GoClients(etcd, cluster.addresses(), SteadyWriters.PREFIX, directory)) {
                new PartitionProof(drill, network).play(commands);
                clients.wrong(drill.writers().revisions()).ifPresent(drill::fail);
            }
        });
    }

    private void play(List<ServerCommand> commands) throws StartFailure {
        drill.awaitPuts();
        leaderCutOff();
        followerCutOff();
        oneWay();
        narrow();
        stopped();
        cluster.running().forEach(cluster::kill);
        cluster.startAll(commands);
        drill.awaitPutsAfter("all killed and started again");
        drill.finish();
    }

    private void leaderCutOff() {
        int leader = cluster.awaitLeader();
        network.isolate(leader);
        drill.timeOutage("leader cut off");
        try (EtcdClient alone = EtcdClient.impatient(cluster.address(leader), HOLD)) {
            Check.that(
                    alone.put("alone", "").found().isEmpty()
                            && alone.get("alone").found().isEmpty(),
                    "a member that was cut off answered a linearizable request");
            RangeRequest stale = Kv.get("alone").setSerializable(true).build();
            Check.that(
                    alone.range(stale).found().isPresent(),
                    "a member that was cut off did not answer a serializable read");
        }
        network.heal();
        cluster.awaitLeader();
        drill.awaitPuts();
    }

    private void followerCutOff() {
        int leader = cluster.awaitLeader();
        long term = cluster.client(leader).status().orThrow().getRaftTerm();
        drill.writers().takeLongestGap();
        network.isolate((leader + 1) % MEMBERS);
        Waiting.pause(HOLD);
        drill.awaitPuts();
        Duration gap = drill.writers().takeLongestGap();
        network.heal();
        if (cluster.awaitLeader() != leader
                || cluster.client(leader).status().orThrow().getRaftTerm() != term) {
            throw new IllegalStateException("a follower that came back unseated the leader");
        }
        drill.note("follower cut off, longest pause " + gap.toMillis() + " ms");
        drill.awaitPuts();
    }

    private void oneWay() {
        int leader = cluster.awaitLeader();
        network.cut((leader + 1) % MEMBERS, leader);
        Waiting.pause(HOLD);
        drill.awaitPuts();
        network.heal();
        cluster.awaitLeader();
        drill.awaitPuts();
        drill.note("one way cut");
    }

    private void narrow() {
        network.narrow();
        Waiting.until("lost packets", RESUME_MAX, () -> network.lost() > 0);
        drill.awaitPuts();
        drill.note("narrow links, " + network.lost() + " packets lost");
        network.widen();
        cluster.awaitLeader();
        drill.awaitPuts();
    }

    private void stopped() {
        int leader = cluster.awaitLeader();
        cluster.process(leader).pause();
        drill.timeOutage("leader stopped");
        cluster.process(leader).resume();
        cluster.awaitLeader();
        drill.awaitPuts();
    }
}
