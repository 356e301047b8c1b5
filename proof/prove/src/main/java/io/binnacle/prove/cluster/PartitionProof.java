package io.binnacle.prove.cluster;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.Answer;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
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
    private static final int WRITERS = 4;
    private static final int PUTS_BETWEEN = 60;
    private static final Duration TRY_MAX = Duration.ofMillis(500);
    private static final Duration RESUME_MAX = Duration.ofSeconds(30);
    private static final Duration HOLD = Duration.ofSeconds(4); // longer than any election

    private final ServerCommand command;
    private final RealEtcd etcd;
    private final Namespaces network;
    private final Path directory;
    private final List<String> steps = new ArrayList<>();

    /**
     * {@code directory} must be empty, and the network must have three namespaces and no cut links. {@code etcd}
     * supplies the Go client.
     */
    public PartitionProof(ServerCommand command, RealEtcd etcd, Namespaces network, Path directory) {
        this.command = command;
        this.etcd = etcd;
        this.network = network;
        this.directory = directory;
    }

    /** Runs the proof. Returns a description of the failure, or empty on success. */
    public Optional<String> run() throws StartFailure {
        List<ServerCommand> commands = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) commands.add(network.inside(i, command));
        try (Cluster cluster = Cluster.found(directory, commands, network.hosts(), List.of());
                SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX);
                Witnesses witnesses = new Witnesses(cluster.addresses(), TRY_MAX);
                GoClients clients = new GoClients(etcd, cluster.addresses(), SteadyWriters.PREFIX, directory)) {
            progress(writers);
            leaderCutOff(cluster, writers);
            followerCutOff(cluster, writers);
            oneWay(cluster, writers);
            narrow(cluster, writers);
            stopped(cluster, writers);
            for (int i = 0; i < MEMBERS; i++) cluster.kill(i);
            cluster.startAll(commands);
            progress(writers);
            steps.add("all killed and started again");
            writers.stop();
            witnesses.stop();
            cluster.awaitLeader();
            cluster.awaitEqualHashes();
            for (int i = 0; i < MEMBERS; i++) {
                List<String> lost = writers.lost(cluster.client(i));
                if (!lost.isEmpty()) {
                    return Optional.of("lost on m" + i + ": " + lost.subList(0, Math.min(10, lost.size())));
                }
            }
            if (!writers.wrongErrors().isEmpty()) return Optional.of("errors seen: " + writers.wrongErrors());
            steps.add(witnesses.recorded() + " requests through all members");
            return witnesses.wrong(cluster).or(() -> clients.wrong(writers.revisions()));
        } catch (IllegalStateException e) {
            return Optional.of("after " + steps + ": " + e.getMessage());
        }
    }

    /** The steps performed, with measurements. */
    public List<String> steps() {
        return List.copyOf(steps);
    }

    private void leaderCutOff(Cluster cluster, SteadyWriters writers) {
        int leader = cluster.awaitLeader();
        network.isolate(leader);
        writers.mark();
        Waiting.until("writes without the old leader", RESUME_MAX, () -> writers.resumedAfter() != null);
        steps.add("leader cut off, writes after " + writers.resumedAfter());
        try (EtcdClient alone = EtcdClient.impatient(cluster.address(leader), HOLD)) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("alone"))
                    .build();
            RangeRequest read = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("alone"))
                    .build();
            if (alone.put(put) instanceof Answer.Done<PutResponse>
                    || alone.range(read) instanceof Answer.Done<RangeResponse>) {
                throw new IllegalStateException("a member that was cut off answered a linearizable request");
            }
            if (!(alone.range(read.toBuilder().setSerializable(true).build()) instanceof Answer.Done<RangeResponse>)) {
                throw new IllegalStateException("a member that was cut off did not answer a serializable read");
            }
        }
        network.heal();
        cluster.awaitLeader();
        progress(writers);
    }

    private void followerCutOff(Cluster cluster, SteadyWriters writers) {
        int leader = cluster.awaitLeader();
        long term = cluster.client(leader).status().orThrow().getRaftTerm();
        writers.takeLongestGap();
        network.isolate((leader + 1) % MEMBERS);
        Waiting.pause(HOLD);
        progress(writers);
        Duration gap = writers.takeLongestGap();
        network.heal();
        if (cluster.awaitLeader() != leader
                || cluster.client(leader).status().orThrow().getRaftTerm() != term) {
            throw new IllegalStateException("a follower that came back unseated the leader");
        }
        steps.add("follower cut off, longest pause " + gap.toMillis() + " ms");
        progress(writers);
    }

    private void oneWay(Cluster cluster, SteadyWriters writers) {
        int leader = cluster.awaitLeader();
        network.cut((leader + 1) % MEMBERS, leader);
        Waiting.pause(HOLD);
        progress(writers);
        network.heal();
        cluster.awaitLeader();
        progress(writers);
        steps.add("one way cut");
    }

    private void narrow(Cluster cluster, SteadyWriters writers) {
        network.narrow();
        Waiting.until("lost packets", RESUME_MAX, () -> network.lost() > 0);
        progress(writers);
        steps.add("narrow links, " + network.lost() + " packets lost");
        network.widen();
        cluster.awaitLeader();
        progress(writers);
    }

    private void stopped(Cluster cluster, SteadyWriters writers) {
        int leader = cluster.awaitLeader();
        String pid = Long.toString(cluster.process(leader).pid());
        ToolRun.of(List.of("kill", "-STOP", pid)).output();
        writers.mark();
        Waiting.until("writes without the stopped leader", RESUME_MAX, () -> writers.resumedAfter() != null);
        steps.add("leader stopped, writes after " + writers.resumedAfter());
        ToolRun.of(List.of("kill", "-CONT", pid)).output();
        cluster.awaitLeader();
        progress(writers);
    }

    private static void progress(SteadyWriters writers) {
        int enough = writers.acknowledged() + PUTS_BETWEEN;
        Waiting.until(PUTS_BETWEEN + " more puts", RESUME_MAX, () -> writers.acknowledged() >= enough);
    }
}
