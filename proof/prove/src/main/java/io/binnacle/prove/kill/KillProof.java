package io.binnacle.prove.kill;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.history.EventLog;
import io.binnacle.prove.history.Operation;
import io.binnacle.prove.history.RecordingClients;
import io.binnacle.prove.history.Store;
import io.binnacle.prove.history.WatchedHistory;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Repeatedly kills a server on one directory under load and maintenance (snapshots, compactions, defragmentation).
 * After each restart every acknowledged change must be present, the whole round must be linearizable including its
 * revisions, and a resuming watcher must see every revision once. Not thread-safe; single use.
 */
public final class KillProof {
    private static final int CLIENTS = 8;
    private static final int LOAD_MIN = 20;
    private static final int LOAD_SPREAD = 600;
    private static final int[] SNAPSHOT_COUNTS = {5, 50, 500};
    private static final Duration LOAD_TIME_MAX = Duration.ofSeconds(30);

    private final ServerCommand command;
    private final Node member;
    private final long seed;
    private long operations;

    /** {@code directory} must be empty. */
    public KillProof(ServerCommand command, Path directory, long seed) {
        this.command = command;
        int snapshotCount = SNAPSHOT_COUNTS[new Random(seed).nextInt(SNAPSHOT_COUNTS.length)];
        List<String> flags = List.of("--snapshot-count=" + snapshotCount);
        this.member = Node.alone(ServerSetup.recorded(directory.resolve("data"), flags));
        this.seed = seed;
    }

    /** Performs the given number of kills. Returns the failure and its round, or empty on success. */
    public Optional<String> run(int kills) throws StartFailure {
        try (member) {
            member.serve(command);
            Random random = new Random(seed);
            EventLog watcher = new EventLog();
            for (int round = 1; round <= kills; round++) {
                Store before = RecordingClients.store(member.client());
                List<Operation> history = load(watcher, random, round, before.revision());
                member.serve(command);
                Optional<String> wrong = verify(before, history, watcher);
                if (wrong.isPresent()) return Optional.of("round " + round + ": " + wrong.get());
            }
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    public long operations() {
        return operations;
    }

    private List<Operation> load(EventLog watcher, Random random, int round, long seen) {
        EtcdClient client = new EtcdClient(member.address(), "");
        EtcdClient watching = new EtcdClient(member.address(), "");
        try {
            RecordingClients clients = new RecordingClients(client);
            List<Throwable> trouble = new ArrayList<>();
            watcher.resume(watching);
            Thread follower = Thread.ofVirtual()
                    .uncaughtExceptionHandler((_, e) -> trouble.add(e))
                    .start(watcher::followToEnd);
            clients.start(CLIENTS, seed + round);
            Thread maintenance = Thread.ofVirtual()
                    .uncaughtExceptionHandler((_, e) -> trouble.add(e))
                    .start(() -> maintain(watching, round % 2 == 0 ? seen - 1 : 0));
            int enough = LOAD_MIN + random.nextInt(LOAD_SPREAD);
            Waiting.until(enough + " operations", LOAD_TIME_MAX, () -> clients.recorded() >= enough);
            member.kill();
            client.close(); // fails the calls that are waiting for a connection
            watching.close();
            List<Operation> history = clients.stop();
            Waiting.join(follower);
            Waiting.join(maintenance);
            if (!trouble.isEmpty()) {
                throw new IllegalStateException("watcher: " + trouble.getFirst().getMessage(), trouble.getFirst());
            }
            return history;
        } finally {
            client.close();
            watching.close();
        }
    }

    /** Compacts the revisions the watcher has seen, then defragments repeatedly until the server is gone. */
    private static void maintain(EtcdClient client, long compactable) {
        if (compactable > 0) client.compact(compactable, true);
        DefragKillProof.defragmentUntilGone(client);
    }

    private Optional<String> verify(Store before, List<Operation> history, EventLog watcher) {
        List<Operation> all = new ArrayList<>(history);
        operations += history.size();
        long call = System.nanoTime();
        Store after = RecordingClients.store(member.client());
        all.addAll(RecordingClients.asReads(after, call, System.nanoTime()));
        watcher.resume(member.client());
        for (long revision = before.revision() + 1; revision <= after.revision(); revision++) {
            if (watcher.at(revision).size() != 1) return Optional.of("one write caused " + watcher.at(revision));
        }
        watcher.pause();
        return unseen(history, watcher, after.revision()).or(() -> WatchedHistory.judge(all, before));
    }

    /** Checks that every acknowledged change produced an event at its revision. */
    private static Optional<String> unseen(List<Operation> history, EventLog watcher, long newest) {
        for (Operation operation : history) {
            Operation.Output output = operation.output();
            if (output == null || !output.changed()) continue;
            String expected = WatchedHistory.event(operation.input());
            String seen = output.revision() > newest ? "nothing" : watcher.text(output.revision());
            if (!expected.isEmpty() && !expected.equals(seen)) {
                return Optional.of(
                        "acknowledged " + expected + " at revision " + output.revision() + ", the watcher saw " + seen);
            }
        }
        return Optional.empty();
    }
}
