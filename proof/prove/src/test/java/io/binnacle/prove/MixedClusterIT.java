package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.cluster.LeaderKillProof;
import io.binnacle.prove.cluster.MixedProof;
import io.binnacle.prove.cluster.MoveProof;
import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.cluster.PartitionProof;
import io.binnacle.prove.cluster.RollingProof;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests mixed clusters of our server and real etcd, with either in the majority and with both etcd versions.
 * {@code bin/prove mixed} and other proofs run them in full.
 */
final class MixedClusterIT {
    private static final long SEED = Long.getLong("test.seed", System.nanoTime() >>> 20);

    @Test
    void realEtcdsOfTwoVersionsPassTheProofOfMixedClusters(@TempDir Path temp) throws Exception {
        Needs.proofOfTheProof();
        mixed(
                temp,
                Needs.etcd37().server(),
                Needs.etcd36().server(),
                Needs.etcd37().server());
    }

    @Test
    void oneOfOursServesWithTwoOfEtcd(@TempDir Path temp) throws Exception {
        ServerCommand etcd = etcdOfThisSeed();
        mixed(temp, Needs.ourServer(), etcd, etcd);
    }

    @Test
    void twoOfOursServeWithOneOfEtcd(@TempDir Path temp) throws Exception {
        mixed(temp, Needs.ourServer(), Needs.ourServer(), etcdOfThisSeed());
    }

    @Test
    void membersOfBothKindsSpeakTlsToEachOther(@TempDir Path temp) throws Exception {
        Needs.longRun();
        mixedByTls(temp, Needs.ourServer(), Needs.etcd37().server(), Needs.ourServer());
    }

    @Test
    void ourMembersSpeakTlsToEachOther(@TempDir Path temp) throws Exception {
        Needs.fullRun();
        mixedByTls(temp, Needs.ourServer(), Needs.ourServer(), Needs.ourServer());
    }

    /** Requires mutual TLS between all members, covering streams, POSTs and snapshots. */
    private static void mixedByTls(Path temp, ServerCommand... commands) throws Exception {
        TestCertificates certificates = TestCertificates.in(temp);
        List<String> flags = new ArrayList<>(certificates.flags("peer-", "server"));
        flags.addAll(List.of(
                "--peer-trusted-ca-file=" + certificates.file("ca.crt"),
                "--peer-client-cert-auth",
                "--peer-cert-allowed-cn=server"));
        assertThat(new MixedProof(List.of(commands), temp.resolve("members"), SEED, false, flags).run())
                .as("-Dtest.seed=%d", SEED)
                .isEmpty();
    }

    /** Alternates between the versions by seed; {@code bin/prove mixed} runs both. */
    private static ServerCommand etcdOfThisSeed() {
        return (SEED % 2 == 0 ? Needs.etcd37() : Needs.etcd36()).server();
    }

    @Test
    void aClusterMovesFromEtcdToOursAndBackWhileItIsWrittenTo(@TempDir Path temp) throws Exception {
        Duration gapMax = Duration.ofSeconds(5); // three servers and all clients share one machine's cores
        RollingProof proof = new RollingProof(Needs.etcd37().server(), Needs.ourServer(), temp, gapMax);
        assertThat(proof.run()).as("steps: %s", proof.gaps()).isEmpty();
        System.out.println("rolling: " + proof.gaps());
    }

    @Test
    void aLivingClusterOfEtcd35MovesToOursAndAStepIsUndone(@TempDir Path temp) throws Exception {
        assertThat(new MoveProof(Needs.etcd35().server(), Needs.ourServer(), temp).run())
                .isEmpty();
    }

    @Test
    void writesResumeSoonAfterTheLeaderDies(@TempDir Path temp) throws Exception {
        LeaderKillProof proof = new LeaderKillProof(Needs.ourServer(), temp);
        assertThat(proof.run(Integer.getInteger("test.count", 3))).isEmpty();
        System.out.println("writes resumed after " + proof.gaps());
    }

    @Test
    void realEtcdPassesTheProofOfCutNetworks(@TempDir Path temp) throws Exception {
        Needs.proofOfTheProof();
        partitions(temp, Needs.etcd37().server());
    }

    @Test
    void membersSurviveCutNetworksAndStoppedProcesses(@TempDir Path temp) throws Exception {
        partitions(temp, Needs.ourServer());
    }

    private static void partitions(Path temp, ServerCommand server) throws Exception {
        try (Namespaces network = Needs.namespaces(3)) {
            PartitionProof proof = new PartitionProof(server, Needs.etcd37(), network, temp);
            assertThat(proof.run()).isEmpty();
            System.out.println(server.name() + ": " + proof.steps());
        }
    }

    private static void mixed(Path temp, ServerCommand... commands) throws Exception {
        assertThat(new MixedProof(List.of(commands), temp, SEED, false, List.of()).run())
                .as("-Dtest.seed=%d", SEED)
                .isEmpty();
    }
}
