package io.binnacle.prove.history;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.history.Operation.Input;
import io.binnacle.prove.history.Operation.Output;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Concurrent clients that record all their operations. Started and stopped by one thread; each client runs on its own
 * virtual thread. Clients of a single server exit when calls start failing. Clients of a cluster keep going, each with
 * the member it started on.
 */
public final class RecordingClients {
    private static final int KEYS = 8;
    private static final int OPERATIONS_MAX = 200_000;
    private static final int REFUSALS_MAX = 100;
    private static final Pattern EVENT = Pattern.compile("k[0-9]( deleted|=.*)");

    private final List<EtcdClient> members;
    private final Duration pace;
    private final boolean lasting;
    private final Queue<String> refusals = new ConcurrentLinkedQueue<>();
    private final List<Operation> history = Collections.synchronizedList(new ArrayList<>());
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;
    private volatile long expectedUntilNanos = Long.MIN_VALUE;
    private volatile String expectedRefusal = "";

    /** Creates clients that share one connection and never pause. */
    public RecordingClients(EtcdClient client) {
        this(List.of(client), Duration.ZERO, false);
    }

    /** Creates clients spread evenly over a cluster's members. Each pauses for {@code pace} between requests. */
    public static RecordingClients ofCluster(List<EtcdClient> members, Duration pace) {
        return new RecordingClients(members, pace, true);
    }

    private RecordingClients(List<EtcdClient> members, Duration pace, boolean lasting) {
        this.members = List.copyOf(members);
        this.pace = pace;
        this.lasting = lasting;
    }

    /** Starts the clients. Each generates its requests from its own seed. */
    public void start(int clients, long seed) {
        for (int i = 0; i < clients; i++) {
            int number = i;
            threads.add(Thread.ofVirtual()
                    .start(() -> work(number, members.get(number % members.size()), new Random(seed * 1000 + number))));
        }
    }

    /** Cuts every client's pause short, so that their next requests overlap with what the caller does next. */
    public void hurry() {
        threads.forEach(LockSupport::unpark);
    }

    /** Opens or closes a period in which requests may be rejected with this message. They must then have no effect. */
    public void expectRefusal(String message, boolean expected) {
        expectedRefusal = message;
        expectedUntilNanos = expected ? Long.MAX_VALUE : System.nanoTime();
    }

    private boolean isExpected(CallResult.Failed<Output> failed, long callNanos) {
        return callNanos <= expectedUntilNanos && failed.message().endsWith(expectedRefusal);
    }

    /** The number of operations recorded so far. */
    public int recorded() {
        return history.size();
    }

    /** The rejections that cluster clients received. None of their requests should be rejected. */
    public List<String> refusals() {
        return List.copyOf(refusals);
    }

    /** Whether an event, as formatted by {@link EventLog#text}, concerns a key that these clients use. */
    static boolean isEvent(String event) {
        return EVENT.matcher(event).matches();
    }

    /**
     * Waits for the clients to exit, which takes about a second from the server's death or this call, and returns their
     * history.
     */
    public List<Operation> stop() {
        stopping = true;
        hurry();
        threads.forEach(Waiting::join);
        return List.copyOf(history);
    }

    /** The store's current contents, from a single linearizable read. */
    public static Store store(EtcdClient client) {
        RangeResponse all = client.everything();
        Map<String, Store.Entry> entries = new HashMap<>();
        all.getKvsList()
                .forEach(kv -> entries.put(
                        kv.getKey().toStringUtf8(),
                        new Store.Entry(kv.getValue().toStringUtf8(), kv.getModRevision())));
        return new Store(all.getHeader().getRevision(), entries);
    }

    /** Converts a final read of the store into operations: one read for each key that any client touched. */
    public static List<Operation> asReads(Store store, long callNanos, long returnNanos) {
        List<Operation> reads = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            Store.Entry entry = store.entries().get("k" + i);
            Output output = entry == null
                    ? new Output(store.revision(), null, 0, false)
                    : new Output(store.revision(), entry.value(), entry.modRevision(), false);
            reads.add(new Operation(-1 - i, new Operation.Get("k" + i), output, callNanos, returnNanos));
        }
        return reads;
    }

    private void work(int number, EtcdClient client, Random random) {
        long lastModRevision = 0;
        for (int made = 0; !stopping && history.size() < OPERATIONS_MAX; made++) {
            String key = "k" + random.nextInt(KEYS);
            String value = number + "-" + made + "-" + random.nextInt();
            int dice = random.nextInt(10);
            Input input = dice < 4
                    ? new Operation.Put(key, value)
                    : dice < 7
                            ? new Operation.Get(key)
                            : dice < 8 ? new Operation.Delete(key) : new Operation.Swap(key, lastModRevision, value);
            long call = System.nanoTime();
            CallResult<Output> answer = make(client, input);
            long end = System.nanoTime();
            switch (answer) {
                case CallResult.Done<Output>(Output output) -> {
                    lastModRevision = output.modRevision();
                    history.add(new Operation(number, input, output, call, end));
                }
                case CallResult.Failed<Output> failed -> {
                    if (failed.unknownOutcome()) {
                        history.add(new Operation(number, input, null, call, Long.MAX_VALUE));
                    } else if (!isExpected(failed, call) && refusals.size() < REFUSALS_MAX) {
                        refusals.add(input + ": " + failed.code() + " " + failed.message());
                    }
                    if (!lasting) {
                        return; // the server is down or rejecting; either way, stop
                    }
                }
            }
            if (!stopping) LockSupport.parkNanos(pace.toNanos());
        }
    }

    private static CallResult<Output> make(EtcdClient client, Input input) {
        return switch (input) {
            case Operation.Put(String key, String value) ->
                client.put(key, value).map(r -> new Output(r.getHeader().getRevision(), null, 0, true));
            case Operation.Delete(String key) ->
                client.delete(Kv.delete(key).build())
                        .map(r -> new Output(r.getHeader().getRevision(), null, 0, r.getDeleted() > 0));
            case Operation.Get(String key) ->
                client.get(key).map(r -> {
                    if (r.getKvsCount() == 0) return new Output(r.getHeader().getRevision(), null, 0, false);
                    KeyValue kv = r.getKvs(0);
                    return new Output(
                            r.getHeader().getRevision(), kv.getValue().toStringUtf8(), kv.getModRevision(), false);
                });
            case Operation.Swap(String key, long expected, String value) ->
                client.txn(swap(key, expected, value))
                        .map(r -> new Output(r.getHeader().getRevision(), null, 0, r.getSucceeded()));
        };
    }

    private static TxnRequest swap(String key, long expected, String value) {
        return Kv.txn(Kv.op(Kv.put(key, value)))
                .addCompare(Kv.unchanged(key, expected))
                .build();
    }
}
