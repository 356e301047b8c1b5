package io.binnacle.prove.limits;

import static io.binnacle.prove.client.EtcdClient.nextOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerLog;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.wire.OpenCall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members and tools under a small memory limit that have to handle more large values than their heap holds. */
@LongTest
@Covers(
        seconds = 90,
        paths = {
            "base/HeapShares",
            "wal/WalReading",
            "etcdutl/LogVersion",
            "etcdutl/CheckTakeover",
            "etcd/memory/",
            "bolt/Node",
            "admission/IndexMemory",
            "replication/applyloop/",
            "mvcc/watch/",
            "transport/http/",
            "raft/RaftLimits"
        })
final class LargeValuesIT {

    private static final int PROCESSORS = 96;
    private static final String VALUE = "v".repeat(1_000_000);
    private static final String NO_MEMORY = "etcdserver: not enough memory";

    @TempDir
    private Path temp;

    private final List<ServerLog> logs = new ArrayList<>();
    private final List<EtcdClient> connections = new ArrayList<>();

    @AfterEach
    void close() {
        connections.forEach(EtcdClient::close);
        for (ServerLog log : logs)
            assertThat(log.lines().stream().filter(line -> line.contains("OutOfMemoryError")))
                    .isEmpty();
    }

    @Test
    void aLeaderOutlivesAPausedFollowerWhichThenCatchesUp() throws Exception {
        // On a slow machine, the default timeout would end the stream before its queue is full.
        try (Cluster cluster = found(3, 128, "--raft-write-timeout=1m")) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % 3;
            cluster.client(follower).awaitPut("replicating", "");
            cluster.process(follower).pause();
            fill(cluster.client(leader), 100);
            cluster.process(follower).resume();
            cluster.awaitEqualHashes();
        }
    }

    @Test
    void watchesFromOldRevisionsGetEveryOverwrittenValue() throws Exception {
        int puts = 40;
        try (Cluster cluster = found(1, 256)) {
            for (int number = 0; number < puts; number++)
                cluster.client(0).put(key(0), VALUE + number).orThrow();
            List<OpenCall> watches = new ArrayList<>();
            while (watches.size() < 3) {
                connections.add(new EtcdClient(cluster.address(0), ""));
                var watcher = Kv.watch(key(0)).setStartRevision(3 + watches.size());
                watches.add(connections.getLast().awaitWatch(watcher.setPrevKv(true)));
            }
            for (int first = 0; first < watches.size(); first++) {
                int number = first;
                while (number < puts - 1) {
                    for (Event event : nextOf(watches.get(first)).getEventsList())
                        assertThat(previousNumber(event)).isEqualTo(number++);
                }
            }
        }
    }

    @Test
    void separateWatchersGetTheValuesOfKeysThatAreDeletedAtOnce() throws Exception {
        int keys = 100;
        try (Cluster cluster = found(1, 128)) {
            EtcdClient client = cluster.client(0);
            fill(client, keys);
            OpenCall call = client.open("/etcdserverpb.Watch/Watch");
            for (int number = 0; number < keys; number++) {
                call.send(Kv.creation(Kv.watch(key(number)).setPrevKv(true)));
                assertThat(nextOf(call).getCreated()).isTrue();
            }
            client.write(Kv.delete(key(0), key(keys)));
            List<Integer> numbers = new ArrayList<>();
            while (numbers.size() < keys) {
                for (Event event : nextOf(call).getEventsList()) numbers.add(previousNumber(event));
            }
            assertThat(numbers).hasSize(keys).doesNotHaveDuplicates();
        }
    }

    @Test
    void concurrentDeletionsReturnMoreValuesThanTheHeapHolds() throws Exception {
        int keys = 200;
        try (Cluster cluster = found(1, 128);
                EtcdClient deleter = new EtcdClient(cluster.address(0), "")) {
            fill(cluster.client(0), keys);
            List<OpenCall> calls = new ArrayList<>();
            while (calls.size() < keys) calls.add(deleter.open("/etcdserverpb.KV/DeleteRange"));
            deleter.awaitReads();
            cluster.process(0).pause(); // so that they arrive together
            for (int number = 0; number < keys; number++) {
                OpenCall call = calls.get(number);
                call.send(Kv.delete(key(number)).setPrevKv(true).build().toByteArray());
                call.halfClose();
            }
            cluster.process(0).resume();
            for (int number = 0; number < keys; number++) {
                var deleted = calls.get(number).message(DeleteRangeResponse.parser(), Duration.ofMinutes(1));
                assertThat(deleted.getPrevKvs(0).getKey().toStringUtf8()).isEqualTo(key(number));
            }
            assertThat(cluster.client(0).write(Kv.put("after", ""))).isGreaterThan(keys + 2);
        }
    }

    @Test
    void aCompactionDropsAndRewritesMoreValuesThanTheHeapHolds() throws Exception {
        String value = "v".repeat(300_000);
        try (Cluster cluster = found(1, 128)) {
            EtcdClient client = cluster.client(0);
            for (int number = 0; number < 300; number++) { // each leaf gets one value that goes, and one that stays
                client.put("rewritten", number + value).orThrow();
                client.put(key(number), value + number).orThrow();
            }
            client.compact(client.awaitReads(), true).orThrow();
            assertValues(client, 300, value);
            assertThat(client.awaitValue("rewritten")).isEqualTo(299 + value);
        }
    }

    @Test
    void aMemberStartsOnALogThatIsLargerThanItsHeap() throws Exception {
        try (Cluster cluster = found(1, 128)) {
            fill(cluster.client(0), 150);
            ServerCommand command = cluster.process(0).command();
            cluster.kill(0);
            cluster.start(0, command);
            logs.add(cluster.process(0).log());
            cluster.client(0).awaitReads();
            assertValues(cluster.client(0), 150, VALUE);
        }
    }

    @Test
    void toolsReadALogThatIsLargerThanTheirHeap() throws Exception {
        try (Cluster cluster = found(1, 128)) {
            fill(cluster.client(0), 100);
            cluster.stop(0);
            String data = "--data-dir=" + cluster.setup(0).dataDir();
            assertThat(tool("binnacle", "check", "takeover", data).output()).contains("can be taken over");
            ToolRun migration = tool("etcdutl", "migrate", "--target-version=3.6", data);
            assertThat(migration.stderr()).contains("updated storage version");
            assertThat(migration.exit()).isZero();
        }
    }

    @Test
    void theLargestTransactionThatIsTakenFitsIfItKeepsValues() throws Exception {
        try (Cluster cluster = found(1, 128)) {
            EtcdClient client = cluster.client(0);
            int keys = 100;
            fill(client, keys);
            TxnRequest nested =
                    Kv.txn().addFailure(Kv.op(keepValues(keys).toBuilder())).build();
            for (TxnRequest request : List.of(keepValues(keys), nested))
                assertThat(client.txn(request).toString()).contains(NO_MEMORY, "fewer keys with ignore_value");
            while (keys > 0 && client.txn(keepValues(keys)).toString().contains(NO_MEMORY)) keys--;
            assertThat(keys).isGreaterThan(10);
            for (int round = 0; round < 5; round++) client.txn(keepValues(keys)).orThrow();
        }
    }

    @Test
    void manySmallRequestsThatKeepValuesAreAllServed() throws Exception {
        try (Cluster cluster = found(1, 128);
                ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            EtcdClient client = cluster.client(0);
            fill(client, 1);
            List<Future<TxnResponse>> calls = new ArrayList<>();
            while (calls.size() < 150)
                calls.add(callers.submit(() -> client.txn(keepValues(1)).orThrow()));
            for (Future<TxnResponse> call : calls)
                assertThat(call.get().getSucceeded()).isTrue();
        }
    }

    private Cluster found(int members, int limitMiB, String... flags) throws StartFailure {
        ServerCommand command = new Hardware(PROCESSORS, limitMiB).runs(Needs.ourServer());
        Cluster cluster = Cluster.found(temp, members, command, flags);
        for (int member : cluster.running()) logs.add(cluster.process(member).log());
        return cluster;
    }

    private static ToolRun tool(String name, String... arguments) {
        return ToolRun.of(List.of("env", "BINNACLE_JAVA_OPTS=-XX:MaxRAM=128m", Repository.launcher(name)), arguments);
    }

    private static String key(int number) {
        return "/large/" + (1_000 + number);
    }

    private static void fill(EtcdClient client, int keys) {
        for (int number = 0; number < keys; number++)
            client.put(key(number), VALUE + number).orThrow();
    }

    private static void assertValues(EtcdClient client, int keys, String prefix) {
        assertThat(client.read(Kv.count("/")).getCount()).isEqualTo(keys);
        for (int number = 0; number < keys; number++) {
            RangeResponse found = client.read(Kv.get(key(number)));
            assertThat(found.getKvs(0).getValue()).isEqualTo(Kv.bytes(prefix + number));
        }
    }

    /** Puts the first keys again with {@code ignore_value}. */
    private static TxnRequest keepValues(int keys) {
        return Kv.puts(0, keys, number -> Kv.put(key(number), "").setIgnoreValue(true))
                .build();
    }

    /** The number that ends the event's previous value. */
    private static int previousNumber(Event event) {
        return Integer.parseInt(
                event.getPrevKv().getValue().substring(VALUE.length()).toStringUtf8());
    }
}
