package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;

/** Reads and writes keys, one operation at a time. Stays with a host as long as it responds. */
final class KvClient extends Client {

    private static final long TIMEOUT_NANOS_MIN = 1_500_000_000L;
    private static final long TIMEOUT_NANOS_MAX = 6_000_000_000L;

    private final Pace pace;
    /** Marks a read-only client, which a leader that has unknowingly lost its followers could keep serving. */
    private final boolean onlyReads;

    /** The shares of puts, reads, deletions and transactions, which each seed draws. */
    private final int[] shares = world.stream("shares").ints(4, 1, 16).toArray();

    KvClient(Workload workload, Pace pace, boolean onlyReads) {
        super(workload, "kv-client", TIMEOUT_NANOS_MAX);
        this.pace = pace;
        this.onlyReads = onlyReads;
        this.at = random.nextInt(16);
    }

    void next() {
        if (records.stopping()) return;
        world.after(pace.pauseNanos(world.now(), random), this::ask);
    }

    private void ask() {
        if (records.stopping()) return;
        if (random.nextInt(40) == 0) at++;
        int dice = onlyReads ? shares[0] : random.nextInt(shares[0] + shares[1] + shares[2] / 2 + shares[3]);
        if (dice < shares[0]) {
            put(current(), this::next);
        } else if (dice < shares[0] + shares[1]) {
            read(current(), this::next);
        } else if (dice < shares[0] + shares[1] + shares[3]) {
            send(current(), Rpc.txn(), requests.txn(), this::next);
        } else {
            var delete = requests.draw(DeleteRangeRequest.newBuilder());
            send(current(), Rpc.delete(), delete.build(), this::next);
        }
    }

    void put(Host host, Runnable then) {
        send(host, Rpc.put(), requests.draw(PutRequest.newBuilder()).build(), then);
    }

    void read(Host host, Runnable then) {
        RangeRequest range = requests.draw(RangeRequest.newBuilder()).build();
        // As in etcd, a stream's chunks show in its result if it has a sort target and no order.
        boolean whole = range.getSortTargetValue() == 0 || range.getSortOrderValue() > 0;
        if (random.nextInt(4) == 0 && whole) {
            send(host, Rpc.rangeStream(), range, then);
        } else {
            send(host, Rpc.range(), range, then);
        }
    }

    /** Sends a request and records the contents of the response. */
    private <Q extends Message, T extends Message> void send(Host host, Method<Q, T> method, Q request, Runnable then) {
        Operation operation = new Operation(number, request, world.now());
        if (method.equals(Rpc.rangeStream()) && request instanceof RangeRequest range && range.getRevision() == 0) {
            operation.streamedFrom(range.getSerializable() ? 1 : records.seenRevision());
        }
        records.operations.add(operation);
        long timeout = random.nextLong(TIMEOUT_NANOS_MIN, TIMEOUT_NANOS_MAX);
        call(host, method, request, timeout, answer -> {
            if (operation.ended(answer, world.now())) records.completed(operation);
            boolean learner = answer instanceof Answer.Failed<T>(Status why)
                    && why.message().endsWith("for learner");
            if (learner || operation.outcome() == Operation.Outcome.UNKNOWN) at++;
            then.run();
        });
    }
}
