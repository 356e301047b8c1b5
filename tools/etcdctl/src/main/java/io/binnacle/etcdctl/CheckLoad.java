package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Runs writes from many clients under one prefix, measures their latency, and cleans up afterwards. */
final class CheckLoad implements AutoCloseable {
    private static final long STEP_NANOS = 30_000_000_000L;
    private static final int KEY_NUMBER_BYTES = 8;

    /** What {@code --load} names: the rate of {@code check perf}, and the keys of {@code check datascale}. */
    record Workload(int clients, int perSecond, int keys) {

        static Workload of(Invocation call) throws CommandFailure {
            String name = call.flags().string("load");
            return switch (name) {
                case "s", "small" -> new Workload(50, 150, 10_000);
                case "m", "medium" -> new Workload(200, 1_000, 100_000);
                case "l", "large" -> new Workload(500, 8_000, 1_000_000);
                case "xl", "xLarge" -> new Workload(1_000, 15_000, 3_000_000);
                default -> throw Exits.badFeature("unknown load option " + name);
            };
        }
    }

    private final Session session;
    private final Invocation call;
    private final String prefix;
    private final List<Client> clients = new ArrayList<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private final AtomicLong started = new AtomicLong();
    private long count;
    private double sumSeconds;
    private double sumSquares;
    private double slowestSeconds;
    private volatile boolean stopped;

    CheckLoad(Session session, String prefix, int connections) throws CommandFailure {
        this.session = session;
        this.call = session.call();
        this.prefix = prefix;
        ClientConfig config = session.config().many();
        for (int i = 0; i < connections; i++) clients.add(Connector.open(config, call.console()));
    }

    /** Rejects a prefix that is in use; {@code hint} explains how to empty it. */
    static void checkUnused(Session session, String prefix, String hint) throws CommandFailure {
        ByteString key = KeyRanges.bytes(prefix);
        RangeRequest request = KeyRanges.under(key).setLimit(1).build();
        if (session.ask(Rpc.range(), request, Client.FOREVER).getKvsCount() > 0) {
            throw CommandFailure.of(
                    Exits.INVALID_INPUT, "prefix \"" + prefix + "\" has keys. Delete with " + hint + " first");
        }
    }

    void stop() {
        stopped = true;
    }

    /**
     * Writes until the time or write limit is reached or {@link #stop} is called. Returns the elapsed seconds.
     *
     * @param perSecond writes started per second; 0 for unlimited
     */
    double run(int perSecond, long nanos, long writesMax, int keyBytes, int valueBytes) throws InterruptedException {
        long began = System.nanoTime();
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        ProgressBar progress = new ProgressBar(call, "writing", 0);
        List<Thread> threads = new ArrayList<>();
        for (Client client : clients) {
            threads.add(Thread.ofVirtual().start(() -> {
                for (long number = started.getAndIncrement();
                        number < writesMax && !stopped;
                        number = started.getAndIncrement()) {
                    long due = perSecond == 0 ? 0 : began + number * 1_000_000_000L / perSecond;
                    if (due - began >= nanos || System.nanoTime() - began >= nanos) return;
                    while (due != 0 && System.nanoTime() < due && !stopped) {
                        LockSupport.parkNanos(due - System.nanoTime());
                    }
                    write(client, value, keyBytes, progress);
                }
            }));
        }
        for (Thread thread : threads) thread.join();
        progress.end();
        return (System.nanoTime() - began) / 1e9;
    }

    private void write(Client client, ByteString value, int keyBytes, ProgressBar progress) {
        byte[] key = new byte[keyBytes];
        long random = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        for (int i = 0; i < KEY_NUMBER_BYTES; i++) key[i] = (byte) (random >>> (8 * i));
        long began = System.nanoTime();
        String error = "";
        try {
            client.unary(
                    Rpc.put(),
                    PutRequest.newBuilder()
                            .setKey(KeyRanges.bytes(prefix).concat(ByteString.copyFrom(key)))
                            .setValue(value)
                            .build(),
                    Client.FOREVER);
        } catch (RpcFailure e) {
            error = e.text();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        synchronized (this) {
            if (error.isEmpty()) {
                count++;
                sumSeconds += seconds;
                sumSquares += seconds * seconds;
                slowestSeconds = Math.max(slowestSeconds, seconds);
                progress.add(value.size());
            } else {
                errors.merge(error, 1, Integer::sum);
            }
        }
    }

    synchronized long count() {
        return count;
    }

    synchronized double slowestSeconds() {
        return slowestSeconds;
    }

    synchronized double deviationSeconds() {
        double mean = count == 0 ? 0 : sumSeconds / count;
        return count == 0 ? 0 : Math.sqrt(Math.max(0, sumSquares / count - mean * mean));
    }

    /** Prints the failed writes, and returns whether there were any. */
    synchronized boolean reportErrors() {
        if (!errors.isEmpty()) call.out().line("FAIL: too many errors");
        errors.forEach((text, times) -> call.out().line("FAIL: ERROR(" + text + ") -> " + times));
        return !errors.isEmpty();
    }

    /** Deletes the written keys, then compacts and defragments if requested. */
    void cleanUp() throws CommandFailure {
        ByteString key = KeyRanges.bytes(prefix);
        DeleteRangeResponse deleted;
        try {
            deleted = session.client()
                    .unary(
                            Rpc.delete(),
                            DeleteRangeRequest.newBuilder()
                                    .setKey(key)
                                    .setRangeEnd(KeyRanges.prefixEnd(key))
                                    .build(),
                            STEP_NANOS);
        } catch (RpcFailure e) {
            call.out().line("FAIL: Cleanup failed during key deletion: ERROR(" + e.text() + ")");
            return;
        }
        if (call.flags().bool("auto-compact")) {
            long revision = deleted.getHeader().getRevision();
            call.out().line("Compacting with revision " + revision);
            session.ask(
                    Rpc.compact(),
                    CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build(),
                    STEP_NANOS);
            call.out().line("Compacted with revision " + revision);
        }
        if (call.flags().bool("auto-defrag")) defragment();
    }

    private void defragment() throws CommandFailure {
        for (String endpoint : session.config().endpoints()) {
            call.out().line("Defragmenting \"" + endpoint + "\"");
            try (Client client = session.connect(endpoint)) {
                client.unary(Rpc.defragment(), DefragmentRequest.getDefaultInstance(), STEP_NANOS);
            } catch (RpcFailure e) {
                throw e.exit(Exits.ERROR);
            }
            call.out().line("Defragmented \"" + endpoint + "\"");
        }
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
    }
}
