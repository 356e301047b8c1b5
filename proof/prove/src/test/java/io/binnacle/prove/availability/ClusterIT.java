package io.binnacle.prove.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members are added and removed with {@code etcdctl} while the cluster takes writes. */
@Covers(
        seconds = 100,
        paths = {
            "engine/raft/src/main",
            "replication/cluster/",
            "replication/consensus/",
            "replication/ports/",
            "replication/assembly/",
            "replication/raftlog/",
            "replication/applyloop/",
            "replication/snapshots/"
        })
final class ClusterIT {
    private static final int KEYS = 200_000;
    private static final int TXN_KEYS = 1_000;

    @Test
    @FullTest
    void realEtcdPassesTheProofOfMembership(@TempDir Path temp) throws Exception {
        prove(Needs.etcd37().server(), temp);
    }

    @LongTest
    @Test
    void nothingAcknowledgedIsLostWhileMembersComeAndGo(@TempDir Path temp) throws Exception {
        prove(Needs.ourServer(), temp);
    }

    @Test
    @FullTest
    void whatAClusterRefusesItRefusesInEtcdsWords(@TempDir Path temp) throws Exception {
        Map<String, String> theirs = refusals(Needs.etcd37().server(), temp.resolve("etcd"));
        Map<String, String> ours = refusals(Needs.ourServer(), temp.resolve("ours"));

        System.out.println("refusals: " + theirs.size() + " requests compared");
        assertThat(ours).containsExactlyEntriesOf(theirs);
    }

    /** Each member requests the others' hashes before serving clients, as in every control plane set up by kubeadm. */
    @Test
    void membersThatStartTogetherDoNotWaitForEachOthersHash(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        List<ServerCommand> all = List.of(ours, ours, ours);
        try (Cluster cluster = Cluster.found(temp, all, List.of("--feature-gates=InitialCorruptCheck=true"))) {
            cluster.awaitLeader();
            for (int member = 0; member < cluster.size(); member++) cluster.kill(member);
            cluster.startAll(all);

            for (int member = 0; member < cluster.size(); member++) {
                assertThat(cluster.process(member).log().lines())
                        .as("m%d", member)
                        .anyMatch(line -> line.contains("initial corruption checking passed"))
                        .noneMatch(
                                line -> line.contains("failed hash kv request") && line.contains("deadline exceeded"));
            }
        }
    }

    /**
     * etcd applies entries outside its Raft loop. A member that did everything on one thread without yielding would
     * lose leadership here.
     */
    @LongTest
    @Test
    void aDeletionOfManyKeysEndsNoLead(@TempDir Path temp) throws Exception {
        try (Cluster cluster = Cluster.found(temp, 3, Needs.ourServer(), "--max-txn-ops=1000")) {
            int leader = cluster.awaitLeader();
            try (EtcdClient client = new EtcdClient(cluster.address(leader), "")) {
                for (int from = 0; from < KEYS; from += TXN_KEYS) {
                    client.write(Kv.puts(from, from + TXN_KEYS, number -> Kv.put("k" + number, "")));
                }
                long term = client.status().orThrow().getRaftTerm();

                long begun = System.nanoTime();
                long deleted =
                        client.delete(Kv.delete("\0", "\0").build()).orThrow().getDeleted();
                System.out.printf("%d keys deleted in %d ms%n", deleted, (System.nanoTime() - begun) / 1_000_000);

                assertThat(deleted).isEqualTo(KEYS);
                assertThat(client.status().orThrow().getRaftTerm())
                        .as("the term: an election would have begun another")
                        .isEqualTo(term);
            }
            cluster.awaitEqualHashes();
        }
    }

    private static Map<String, String> refusals(ServerCommand server, Path directory) throws Exception {
        Files.createDirectory(directory);
        return RefusalProof.run(server, Needs.etcd37(), directory);
    }

    private static void prove(ServerCommand server, Path temp) throws Exception {
        assertThat(MembershipProof.run(server, Needs.etcd37(), temp)).isEmpty();
    }
}
