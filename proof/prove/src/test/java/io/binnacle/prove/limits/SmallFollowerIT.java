package io.binnacle.prove.limits;

import static io.binnacle.prove.Needs.ourServerWithin;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member with 128 MiB, whose peers have more, and admit what it would refuse. */
@LongTest
@Covers(
        seconds = 90,
        paths = {"replication/snapshots/", "mvcc/WriteTxn", "mvcc/Tombstone", "bolt/Appendix", "etcd/Supervisor"})
final class SmallFollowerIT {

    private static final int SMALL = 2;
    private static final int KEYS_PER_TXN = 1_000;

    @TempDir
    private Path temp;

    enum Deletion {
        RANGE,
        TXN,
        REVOCATION
    }

    @Test
    void aSmallFollowerTakesASnapshotWhoseIndexDoesNotFitBesideItsOwn() throws Exception {
        int keys = 66_000;
        try (Cluster cluster = found("--snapshot-count=10", "--snapshot-catchup-entries=10")) {
            fill(cluster.client(0), keys, 400, 0);
            cluster.awaitEqualHashes();
            cluster.stop(SMALL);
            for (int put = 0; put < 50; put++) cluster.client(0).awaitPut("missed", "" + put);

            cluster.start(SMALL, ourServerWithin(128));

            assertThat(count(cluster.client(SMALL))).isEqualTo(keys);
            cluster.awaitEqualHashes();
            assertThat(cluster.process(SMALL).log().contains("does not fit beside its own"))
                    .isTrue();
        }
    }

    /** Each of these ends etcd 3.7.3 under the same limit. */
    @ParameterizedTest
    @CsvSource({"RANGE, 200000, 25", "TXN, 60000, 400", "REVOCATION, 130000, 25"})
    void aSmallFollowerAppliesALargeDeletionAndReplaysIt(Deletion deletion, int keys, int keyBytes) throws Exception {
        try (Cluster cluster = found()) {
            EtcdClient client = cluster.client(0);
            client.grant(7, 3600).orThrow();
            fill(client, keys, keyBytes, deletion == Deletion.REVOCATION ? 7 : 0);
            cluster.awaitEqualHashes();
            cluster.stop(SMALL);
            Path before = Files.copy(cluster.database(SMALL), temp.resolve("before"));
            cluster.start(SMALL, ourServerWithin(128));

            var all = Kv.delete("/", "0");
            CallResult<?> result = switch (deletion) {
                case RANGE -> client.delete(all.build());
                case TXN -> client.txn(Kv.txn().addSuccess(Kv.op(all)).build());
                case REVOCATION -> client.revoke(7);
            };
            assertThat(result.toString()).doesNotContain("not enough memory"); // it may outlast its call
            awaitStoredDeletion(cluster);

            cluster.kill(SMALL);
            Files.copy(before, cluster.database(SMALL), REPLACE_EXISTING);
            cluster.start(SMALL, ourServerWithin(128));
            awaitStoredDeletion(cluster);
            cluster.awaitEqualHashes();
        }
    }

    private static void awaitStoredDeletion(Cluster cluster) {
        EtcdClient small = cluster.client(SMALL);
        Waiting.until("the deletion", Duration.ofMinutes(2), () -> count(small) == 0);
        EtcdClient.await("a defragmentation, which follows the commit", small::defragment);
    }

    private Cluster found(String... flags) throws StartFailure {
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--max-txn-ops=" + KEYS_PER_TXN);
        all.add("--election-timeout=5000"); // a large entry takes long on a busy machine
        Cluster cluster =
                Cluster.found(temp, List.of(ourServerWithin(512), ourServerWithin(512), ourServerWithin(128)), all);
        cluster.lead(0);
        return cluster;
    }

    private static void fill(EtcdClient client, int keys, int keyBytes, long lease) {
        String padding = "x".repeat(keyBytes - 10);
        for (int first = 0; first < keys; first += KEYS_PER_TXN) {
            TxnRequest.Builder puts = Kv.txn();
            for (int key = first; key < first + KEYS_PER_TXN; key++)
                puts.addSuccess(
                        Kv.op(Kv.put("/" + (100_000_000 + key) + padding, "v").setLease(lease)));
            EtcdClient.await("puts", () -> client.txn(puts.build()));
        }
    }

    private static long count(EtcdClient client) {
        return EtcdClient.await("a count", () -> client.range(Kv.count("/").build()))
                .getCount();
    }
}
