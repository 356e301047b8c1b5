package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restored directories start under the source's version of etcd and under Binnacle. */
@LongTest
@Covers(
        seconds = 20,
        paths = {"etcdbrctl/restore/", "toolkit/restore/", "engine/restore/src/main"})
final class RestoredClusterIT {
    private static final List<String> FLAGS = List.of(
            "--unsafe-no-fsync",
            "--max-txn-ops=" + RandomHistory.TXN_OPS_MAX,
            "--heartbeat-interval=50",
            "--election-timeout=500");

    /** A moment inside a delta, and its keys. */
    private record Past(RandomHistory.Moment moment, RangeResponse keys) {
        String flag() {
            return "--to-revision=" + moment.revision();
        }
    }

    private final Path temp;
    private final BackupFolder folder;

    RestoredClusterIT(@TempDir Path temp) {
        this.temp = temp;
        folder = new BackupFolder(temp);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5", "3.6", "3.7"})
    void aBackupOfEtcdStarts(String release) throws Exception {
        ServerCommand source = Needs.server(release);
        Past past = backUp(source);
        AtomicLong term = new AtomicLong(2);
        for (ServerCommand command : List.of(source, Needs.ourServer())) {
            folder.require("restore", "--data-dir=member", past.flag(), "--bump-revision=0");
            serve(command, "member", past, client -> {
                long now = client.awaitHeader().getRaftTerm();
                assertThat(now).isGreaterThan(term.getAndSet(now));
                assertThat(client.hashKv(past.moment().revision()).orThrow().getHash())
                        .isEqualTo(past.moment().hash());
                assertThat(folder.run("restore", folder.flags("--data-dir=member"))
                                .stderr())
                        .contains("a member is running");
            });
        }
        folder.require("restore", "--data-dir=member", past.flag());
        serve(source, "member", past, client -> {
            assertThat(client.awaitReads()).isEqualTo(2_000_000_000L);
            var old = Kv.get("anchor").setRevision(past.moment().revision());
            assertThat(client.range(old.build()).toString()).contains("compacted");
        });
    }

    @Test
    void etcdutlRestoresAMomentsSnapshotFile() throws Exception {
        Past past = backUp(Needs.etcd37().server());
        folder.require("compact", "--snapshot-file=past.db", past.flag());
        Tool etcdutl = new ProcessTool(List.of(Needs.etcd37().utl()));
        etcdutl.run(List.of("snapshot", "restore", "past.db"), temp, EmbeddedWriter.PATIENCE)
                .output();
        serve(
                Needs.etcd37().server(),
                "default.etcd",
                past,
                client ->
                        assertThat(client.awaitReads()).isEqualTo(past.moment().revision()));
    }

    @Test
    void membersRestoredOneByOneFormAMixedCluster() throws Exception {
        Past past = backUp(Needs.etcd37().server());
        List<ServerSetup> setups = ServerSetup.cluster(temp, 2, FLAGS);
        String cluster = "--initial-cluster=" + ServerSetup.initialCluster(setups);
        for (int member = 0; member < setups.size(); member++) {
            String name = "--name=m" + member;
            String peer = "--initial-advertise-peer-urls=" + setups.get(member).peerUrl();
            folder.require("restore", "--data-dir=m" + member, name, peer, cluster, past.flag());
        }
        try (Cluster mixed = Cluster.start(setups, List.of(Needs.etcd37().server(), Needs.ourServer()))) {
            long revision = mixed.client(1).awaitPut("new", "").getHeader().getRevision();
            assertThat(mixed.client(0).awaitReads()).isGreaterThan(2_000_000_000L);
            mixed.requireEqualHashes(revision);
        }
    }

    private Past backUp(ServerCommand source) throws StartFailure {
        long seed = Seed.value();
        ServerSetup setup = ServerSetup.recorded(temp.resolve("member"), FLAGS);
        try (var _ = ServerProcess.start(source, setup);
                RandomHistory history = new RandomHistory(setup.clientAddress(), seed)) {
            history.addUser();
            history.steps(10);
            folder.backUp(setup.clientAddress());
            long compacted = history.steps(10).revision();
            history.steps(1);
            folder.backUp(setup.clientAddress());
            history.compact(compacted);
            folder.backUp(setup.clientAddress());
            history.steps(10);
            history.calm();
            Past past = new Past(history.steps(1), history.client().everything());
            history.steps(5);
            folder.backUp(setup.clientAddress());
            return past;
        }
    }

    private void serve(ServerCommand command, String directory, Past past, Consumer<EtcdClient> check)
            throws StartFailure {
        ServerSetup setup = ServerSetup.recorded(temp.resolve(directory), FLAGS);
        try (Node member = Node.serving(command, setup)) {
            EtcdClient client = member.client();
            assertThat(client.everything().getKvsList()).isEqualTo(past.keys().getKvsList());
            assertThat(client.users().orThrow().getUsersCount()).isOne();
            check.accept(client);
            client.put("new", "").orThrow();
        }
    }
}
