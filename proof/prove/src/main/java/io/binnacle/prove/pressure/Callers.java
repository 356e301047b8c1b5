package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RangeStreamResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Role.Request;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes a role's calls. One is served if it is answered with exactly the pairs that were written.
 */
final class Callers implements Clients {
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(100);
    private static final Duration BETWEEN_SLOW_STARTS = Duration.ofMillis(30);
    private static final int TXN_PUTS_MAX = 128;

    private final Role.Calls role;
    private final String prefix;
    private final AtomicLong compacted;
    /** The first key of each write that was acknowledged. */
    private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();

    /** {@code compacted} is the latest compaction that any role has asked for. */
    Callers(Role.Calls role, String prefix, AtomicLong compacted) {
        this.role = role;
        this.prefix = prefix;
        this.compacted = compacted;
    }

    @Override
    public void prepare(Connection writer) throws IOException, InterruptedException {
        if (role.request() == Request.PUT || role.request() == Request.TXN) return;
        int step = Math.clamp(1_000_000 / role.valueBytes(), 1, TXN_PUTS_MAX);
        for (int first = 0; first < role.keys(); first += step) {
            TxnRequest puts = puts(first, Math.min(step, role.keys() - first)).build();
            writer.call("KV/Txn", puts, TxnResponse.getDefaultInstance()).next();
        }
    }

    @Override
    public void run(Group group, GrpcConnection writer, Tally tally) {
        Group.together(role.callers(), caller -> {
            // Slow senders then also meet those that are under way.
            if (role.access().pace() == Role.Pace.ALWAYS_SLOW) Waiting.pause(BETWEEN_SLOW_STARTS.multipliedBy(caller));
            for (int round = 0; round < role.rounds() && !Thread.currentThread().isInterrupted(); round++) {
                if (round > 0) Waiting.pause(BETWEEN_ROUNDS);
                int first = (caller * role.rounds() + round) * role.keys();
                tally.time(() -> call(group, group.connection(caller), first));
            }
        });
    }

    @Override
    public void verify(Connection reader) throws IOException, InterruptedException {
        for (int first : acknowledged) {
            for (int number = first; number < first + role.keys(); number++) {
                reader.requireStored(key(number), Group.value(number, role.valueBytes()));
            }
        }
    }

    /** A write takes the keys from {@code first} on. */
    private void call(Group group, Connection connection, int first) throws IOException, InterruptedException {
        RangeRequest list = Kv.count(prefix).setCountOnly(false).build();
        switch (role.request()) {
            case GET, LIST -> {
                RangeRequest range =
                        role.request() == Request.LIST ? list : Kv.get(key(0)).build();
                var responses = connection.call("KV/Range", range, RangeResponse.getDefaultInstance());
                group.awaitReading();
                checkCount(check(responses.next().getKvsList(), 0), role.keys());
            }
            case STREAMED_LIST -> stream(group, connection, list);
            case PUT -> {
                connection
                        .call("KV/Put", put(first).build(), PutResponse.getDefaultInstance())
                        .next();
                acknowledged.add(first);
            }
            case TXN -> {
                var txn = puts(first, role.keys()).addSuccess(Kv.op(Kv.get(key(first))));
                checkLastRead(transact(group, connection, txn), txn.getSuccessCount(), first);
                acknowledged.add(first);
            }
            case STALE_UPDATE, STALE_DELETION -> {
                var change = role.request() == Request.STALE_UPDATE
                        ? Kv.op(put(1).setKey(Kv.bytes(key(0))))
                        : Kv.op(Kv.delete(key(0)));
                var txn = Kv.txn(change).addCompare(Kv.unchanged(key(0), 1)).addFailure(Kv.op(Kv.get(key(0))));
                checkLastRead(transact(group, connection, txn), 1, 0);
            }
        }
    }

    private static TxnResponse transact(Group group, Connection connection, TxnRequest.Builder txn)
            throws IOException, InterruptedException {
        var responses = connection.call("KV/Txn", txn.build(), TxnResponse.getDefaultInstance());
        group.awaitReading();
        return responses.next();
    }

    /** The last of so many operations must have read the key with this number. */
    private void checkLastRead(TxnResponse response, int operations, int number) throws WrongResponse {
        checkCount(response.getResponsesCount(), operations);
        checkCount(
                check(response.getResponses(operations - 1).getResponseRange().getKvsList(), number), 1);
    }

    /** etcd reads each part anew, so a compaction may end a stream on either server. */
    private void stream(Group group, Connection connection, RangeRequest list)
            throws IOException, InterruptedException {
        var responses = connection.call("KV/RangeStream", list, RangeStreamResponse.getDefaultInstance());
        group.awaitReading();
        int got = 0;
        try {
            for (var part = responses.poll(); part != null; part = responses.poll()) {
                got += check(part.getRangeResponse().getKvsList(), got);
            }
        } catch (IOException ended) {
            if (compacted.get() > 0 && String.valueOf(ended.getMessage()).endsWith("has been compacted")) return;
            throw ended;
        }
        checkCount(got, role.keys());
    }

    /** Returns the number of pairs, which must be those from {@code first} on. */
    private int check(List<KeyValue> pairs, int first) throws WrongResponse {
        int number = first;
        for (KeyValue pair : pairs) {
            ByteString value = Group.value(number, role.valueBytes());
            if (!pair.getKey().equals(Kv.bytes(key(number))) || !pair.getValue().equals(value)) {
                throw new WrongResponse(pair.getKey().toStringUtf8() + " is not what was written as " + key(number));
            }
            number++;
        }
        return pairs.size();
    }

    private static void checkCount(int got, int expected) throws WrongResponse {
        if (got != expected) throw new WrongResponse(got + " results in place of " + expected);
    }

    private TxnRequest.Builder puts(int first, int count) {
        TxnRequest.Builder txn = Kv.txn();
        for (int number = first; number < first + count; number++) txn.addSuccess(Kv.op(put(number)));
        return txn;
    }

    private PutRequest.Builder put(int number) {
        return Kv.put(key(number), "").setValue(Group.value(number, role.valueBytes()));
    }

    /** Of equal length, so that keys sort as their numbers do. */
    private String key(int number) {
        return prefix + (100_000 + number);
    }
}
