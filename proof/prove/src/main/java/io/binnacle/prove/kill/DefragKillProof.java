package io.binnacle.prove.kill;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Kills a server at a random moment during a defragmentation that has pages to move, while large values force new log
 * segments and a low snapshot count forces snapshots and purges. After each kill the file must pass {@code bbolt
 * check}. After each restart the pre-defragmentation state must have the same hash, and every acknowledged put must be
 * present with its revision. Not thread-safe; single use.
 */
public final class DefragKillProof {
    private static final int VALUES = 600;
    private static final int VALUE_BYTES = 20_000;
    private static final int LARGE_BYTES = 1_000_000;
    private static final int KILL_MILLIS_MAX = 2_500;

    private final ServerCommand command;
    private final RealEtcd tools;
    private final ServerSetup setup;
    private final Random random;

    /** An acknowledged put. */
    private record Acknowledged(long revision, ByteString value) {}

    /** {@code directory} must be empty. */
    public DefragKillProof(ServerCommand command, RealEtcd tools, Path directory, long seed) {
        this.command = command;
        this.tools = tools;
        this.setup = ServerSetup.recorded(
                directory.resolve("data"),
                List.of("--snapshot-count=40", "--max-wals=1", "--max-snapshots=1", "--snapshot-catchup-entries=5"));
        this.random = new Random(seed);
    }

    /** Performs the given number of kills. Returns the failure and its round, or empty on success. */
    public Optional<String> run(int kills) throws StartFailure {
        ServerProcess server = ServerProcess.start(command, setup);
        try {
            for (int round = 1; round <= kills; round++) {
                long seen;
                int hash;
                Map<ByteString, Acknowledged> acknowledged = new ConcurrentHashMap<>();
                try (EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
                    client.awaitReads();
                    seen = makeRoom(client, round);
                    hash = client.hashKv(seen).orThrow().getHash();
                    loadAndKill(server, client, round, acknowledged);
                }
                check(setup.dataDir().resolve("member/snap/db"));
                server = ServerProcess.start(command, setup);
                Optional<String> wrong = verify(seen, hash, acknowledged);
                if (wrong.isPresent()) return Optional.of("round " + round + ": " + wrong.get());
            }
            return finished(server);
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            server.close();
        }
    }

    /** Fills the file and then frees most of it, so that live pages follow free ones. Returns the latest revision. */
    private long makeRoom(EtcdClient client, int round) {
        client.delete(Kv.delete("w").setRangeEnd(Kv.bytes("x")).build()).orThrow();
        for (int i = 0; i < VALUES; i++) {
            byte[] value = new byte[1 + random.nextInt(VALUE_BYTES)];
            random.nextBytes(value);
            client.put(put(ByteString.copyFromUtf8("k" + (i % 3 == 0 ? round % 5 : 9) + "-" + i), value))
                    .orThrow();
        }
        long revision = client.delete(Kv.delete("k9")
                        .setRangeEnd(ByteString.copyFromUtf8("k:"))
                        .build())
                .orThrow()
                .getHeader()
                .getRevision();
        client.compact(revision, true).orThrow();
        // Use a revision above the compact revision, whose own hash is cached by the compaction and lost on restart.
        return client.put(put(ByteString.copyFromUtf8("mark"), new byte[1]))
                .orThrow()
                .getHeader()
                .getRevision();
    }

    private static PutRequest put(ByteString key, byte[] value) {
        return PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    private void loadAndKill(
            ServerProcess server, EtcdClient client, int round, Map<ByteString, Acknowledged> acknowledged) {
        Random sizes = new Random(random.nextLong());
        Thread defragmenting = Thread.ofVirtual().start(() -> defragmentUntilGone(client));
        Thread writing = Thread.ofVirtual().start(() -> writeUntilGone(client, round, sizes, acknowledged));
        Waiting.pause(Duration.ofMillis(random.nextInt(KILL_MILLIS_MAX)));
        server.kill();
        Waiting.join(defragmenting);
        Waiting.join(writing);
    }

    static void defragmentUntilGone(EtcdClient client) {
        CallResult<DefragmentResponse> last;
        do {
            last = client.defragment();
        } while (last instanceof CallResult.Done<DefragmentResponse>);
    }

    private static void writeUntilGone(
            EtcdClient client, int round, Random sizes, Map<ByteString, Acknowledged> acknowledged) {
        for (int number = 0; ; number++) {
            byte[] value = new byte[sizes.nextInt(3) == 0 ? LARGE_BYTES : sizes.nextInt(1000)];
            sizes.nextBytes(value);
            ByteString key = ByteString.copyFromUtf8("w" + round + "-" + number);
            switch (client.put(put(key, value))) {
                case CallResult.Done<PutResponse>(PutResponse done) ->
                    acknowledged.put(key, new Acknowledged(done.getHeader().getRevision(), ByteString.copyFrom(value)));
                case CallResult.Failed<PutResponse> _ -> {
                    return;
                }
            }
        }
    }

    private void check(Path database) {
        tools.checkPages(database);
        ToolRun.of(tools.utl(), "hashkv", database.toString(), "-w", "json").output();
    }

    private Optional<String> verify(long seen, int hash, Map<ByteString, Acknowledged> acknowledged) {
        try (EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            int now = client.hashKv(seen).orThrow().getHash();
            if (now != hash) return Optional.of("HashKV at " + seen + " was " + hash + " and is " + now);
            for (Map.Entry<ByteString, Acknowledged> one : acknowledged.entrySet()) {
                RangeResponse found = client.range(
                                RangeRequest.newBuilder().setKey(one.getKey()).build())
                        .orThrow();
                if (found.getKvsCount() == 0
                        || found.getKvs(0).getModRevision() != one.getValue().revision
                        || !found.getKvs(0).getValue().equals(one.getValue().value)) {
                    return Optional.of("acknowledged " + one.getKey().toStringUtf8() + " at revision "
                            + one.getValue().revision + " is "
                            + (found.getKvsCount() == 0
                                    ? "absent"
                                    : "at revision " + found.getKvs(0).getModRevision()));
                }
            }
            return Optional.empty();
        }
    }

    /** The last defragmentation runs undisturbed. It must complete and leave a valid file. */
    private Optional<String> finished(ServerProcess server) {
        try (EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.defragment().orThrow();
        }
        server.stop();
        check(setup.dataDir().resolve("member/snap/db"));
        return Optional.empty();
    }
}
