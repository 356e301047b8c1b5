package io.binnacle.prove.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.Proof;
import io.binnacle.prove.certificates.TestCertificates;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.diagnosis.TakeoverCheckTest;
import io.binnacle.prove.move.MoveProof;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests mixed clusters of our server and real etcd, with either in the majority and during a migration.
 * {@code bin/prove mixed} and {@code peers} run them in full.
 */
@Covers(
        seconds = 75,
        paths = {
            "engine/raft/src/main",
            "transport/http/",
            "replication/consensus/",
            "replication/ports/",
            "replication/assembly/",
            "replication/raftlog/",
            "replication/applyloop/",
            "replication/snapshots/",
            "prove/move/"
        })
final class MixedClusterIT {
    private static final long SEED = Seed.value();

    /** The first row checks the proof itself. */
    @FullTest
    @ParameterizedTest
    @ValueSource(strings = {"3.7 3.6 3.7", "ours etcd etcd", "ours ours etcd"})
    void membersOfSeveralKindsServeTogether(String kinds, @TempDir Path temp) throws Exception {
        mixed(temp, kinds, List.of());
    }

    @LongTest
    @Test
    void membersOfBothKindsSpeakTlsToEachOther(@TempDir Path temp) throws Exception {
        mixedByTls(temp, "ours etcd etcd");
    }

    @Test
    @FullTest
    void ourMembersSpeakTlsToEachOther(@TempDir Path temp) throws Exception {
        mixedByTls(temp, "ours ours ours");
    }

    /** Requires mutual TLS between all members, covering streams, POSTs and snapshots. */
    private static void mixedByTls(Path temp, String kinds) throws Exception {
        CertificateFolder certificates = TestCertificates.in(temp);
        List<String> flags = new ArrayList<>(certificates.flags("peer-", "server"));
        flags.addAll(List.of(
                "--peer-trusted-ca-file=" + certificates.file("ca.crt"),
                "--peer-client-cert-auth",
                "--peer-cert-allowed-cn=server"));
        mixed(temp.resolve("members"), kinds, flags);
    }

    @LongTest
    @Test
    void liveClustersOfEachEtcdVersionMoveToOurs(@TempDir Path temp) throws Exception {
        migrate(temp, Needs.ourServer());
    }

    @Test
    @FullTest
    void realEtcdPassesTheProofOfMigration(@TempDir Path temp) throws Exception {
        migrate(temp, Needs.etcd37().server());
    }

    /** Runs one history per version, all at once, since they mostly wait. */
    private static void migrate(Path temp, ServerCommand server) throws Exception {
        int versions = List.of(Needs.etcd35(), Needs.etcd36(), Needs.etcd37()).size();
        long first = SEED - SEED % MoveProof.PROCESSES_EVERY + 1; // skips the costly seeds
        try (ExecutorService threads = Executors.newFixedThreadPool(versions)) {
            List<Future<Optional<String>>> histories = LongStream.range(first, first + versions)
                    .mapToObj(seed -> threads.submit(() -> Proof.MIXED.run(server, temp, seed, 1)))
                    .toList();
            for (Future<Optional<String>> history : histories) {
                assertThat(history.get()).as("-Dtest.seed=%d", SEED).isEmpty();
            }
        }
    }

    @Test
    void aMemberThatWouldEraseV2KeysIsStoppedAndEtcdTakesItsDirectoryBack(@TempDir Path temp) throws Exception {
        ServerCommand etcd = Needs.etcd35().server();
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster = Cluster.found(temp, 3, etcd, "--enable-v2", "--snapshot-count=1")) {
            ServerSetup first = cluster.setup(0);
            for (int i = 0; i < 5; i++) { // enough entries for a snapshot
                String path = "/v2/keys/k" + i + "?value=v";
                Exchange put = Http1.exchange(first.clientPort(), "PUT", path, Map.of(), new byte[0]);
                assertThat(put.status()).isEqualTo(201);
            }
            cluster.stop(0);

            assertThat(TakeoverCheckTest.check(first.dataDir()).stdout())
                    .startsWith("blocker: the v2 store holds keys");
            assertThatThrownBy(() -> cluster.start(0, ours))
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContainingAll("refusing to start next to member", etcd.name(), "remove --enable-v2");

            cluster.start(0, etcd);
            assertThat(Http1.get(first.clientPort(), "/v2/keys/k4").status()).isEqualTo(200);
        }
    }

    /** No generated encoder writes an empty field. In a log entry, etcd 3.6 takes this one for "all later keys". */
    @Test
    void anEmptyRangeEndThatIsSpelledOutMeansOneKeyToEveryMember(@TempDir Path temp) throws Exception {
        UnknownFieldSet.Field empty = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.EMPTY)
                .build();
        var spelledOut = UnknownFieldSet.newBuilder().addField(DeleteRangeRequest.RANGE_END_FIELD_NUMBER, empty);
        DeleteRangeRequest.Builder delete = Kv.delete("a").setUnknownFields(spelledOut.build());
        try (Cluster cluster =
                Cluster.found(temp, List.of(Needs.ourServer(), Needs.etcd36().server()), List.of())) {
            cluster.awaitLeader();
            EtcdClient ours = cluster.client(0);
            ours.put("b", "").orThrow();
            ours.write(delete);
            ours.write(Kv.txn(Kv.op(delete)));
            assertThat(ours.everything().getCount()).isEqualTo(1);
            assertThat(cluster.client(1).everything().getCount()).isEqualTo(1);
        }
    }

    /** The version of "etcd" alternates by seed; {@code bin/prove peers} runs both. */
    private static void mixed(Path temp, String kinds, List<String> flags) throws Exception {
        List<ServerCommand> commands = Needs.servers(kinds.replace("etcd", SEED % 2 == 0 ? "3.7" : "3.6"));
        assertThat(MixedProof.run(commands, temp, SEED, flags))
                .as("-Dtest.seed=%d", SEED)
                .isEmpty();
    }
}
