package io.binnacle.prove.kill;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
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
    private final Node member;
    private final Random random;
    private final Map<String, Acknowledged> acknowledged = new ConcurrentHashMap<>();

    /** An acknowledged put. */
    private record Acknowledged(long revision, ByteString value) {}

    /** {@code directory} must be empty. */
    public DefragKillProof(ServerCommand command, RealEtcd tools, Path directory, long seed) {
        this.command = command;
        this.tools = tools;
        List<String> flags =
                List.of("--snapshot-count=40", "--max-wals=1", "--max-snapshots=1", "--snapshot-catchup-entries=5");
        this.member = Node.alone(ServerSetup.recorded(directory.resolve("data"), flags));
        this.random = new Random(seed);
    }

    /** Performs the given number of kills. Returns the failure and its round, or empty on success. */
    public Optional<String> run(int kills) throws StartFailure {
        try (member) {
            member.serve(command);
            for (int round = 1; round <= kills; round++) {
                long seen = makeRoom(round);
                int hash = member.client().hashKv(seen).orThrow().getHash();
                loadAndKill(round);
                checkDatabase();
                member.serve(command);
                Optional<String> wrong = verify(seen, hash);
                if (wrong.isPresent()) return Optional.of("round " + round + ": " + wrong.get());
            }
            // The last defragmentation runs undisturbed. It must complete and leave a valid file.
            member.client().defragment().orThrow();
            member.stop();
            checkDatabase();
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Fills the file and then frees most of it, so that live pages follow free ones. Returns the latest revision. */
    private long makeRoom(int round) {
        EtcdClient client = member.client();
        client.write(Kv.delete("w", "x"));
        for (int i = 0; i < VALUES; i++) {
            ByteString value = Kv.noise(random, 1 + random.nextInt(VALUE_BYTES));
            client.write(
                    Kv.put("k" + (i % 3 == 0 ? round % 5 : 9) + "-" + i, "").setValue(value));
        }
        client.compact(client.write(Kv.delete("k9", "k:")), true).orThrow();
        // Use a revision above the compact revision, whose own hash is cached by the compaction and lost on restart.
        return client.write(Kv.putZeros("mark", 1));
    }

    private void loadAndKill(int round) {
        acknowledged.clear();
        Random sizes = new Random(random.nextLong());
        Thread defragmenting = Thread.ofVirtual().start(() -> defragmentUntilGone(member.client()));
        Thread writing = Thread.ofVirtual().start(() -> writeUntilGone(round, sizes));
        Waiting.pause(Duration.ofMillis(random.nextInt(KILL_MILLIS_MAX)));
        member.kill();
        Waiting.join(defragmenting);
        Waiting.join(writing);
    }

    static void defragmentUntilGone(EtcdClient client) {
        CallResult<DefragmentResponse> last;
        do {
            last = client.defragment();
        } while (last instanceof CallResult.Done<DefragmentResponse>);
    }

    private void writeUntilGone(int round, Random sizes) {
        for (int number = 0; ; number++) {
            ByteString value = Kv.noise(sizes, sizes.nextInt(3) == 0 ? LARGE_BYTES : sizes.nextInt(1000));
            String key = "w" + round + "-" + number;
            var answer = member.client().put(Kv.put(key, "").setValue(value).build());
            if (!(answer instanceof CallResult.Done<PutResponse>(PutResponse done))) return;
            acknowledged.put(key, new Acknowledged(done.getHeader().getRevision(), value));
        }
    }

    private void checkDatabase() {
        Path database = MemberDamage.database(member.dataDir());
        tools.checkPages(database);
        ToolRun.of(tools.utl(), "hashkv", database.toString(), "-w", "json").output();
    }

    private Optional<String> verify(long seen, int hash) {
        int now = member.client().hashKv(seen).orThrow().getHash();
        if (now != hash) return Optional.of("HashKV at " + seen + " was " + hash + " and is " + now);
        for (Map.Entry<String, Acknowledged> put : acknowledged.entrySet()) {
            String what = "acknowledged " + put.getKey() + " at revision " + put.getValue().revision;
            RangeResponse found = member.client().read(Kv.get(put.getKey()));
            if (found.getKvsCount() == 0) return Optional.of(what + " is absent");
            KeyValue pair = found.getKvs(0);
            if (!put.getValue().equals(new Acknowledged(pair.getModRevision(), pair.getValue()))) {
                return Optional.of(what + " is at revision " + pair.getModRevision());
            }
        }
        return Optional.empty();
    }
}
