package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Status;

/** Reads and writes keys, one operation at a time. Stays with a host as long as it responds. */
final class KvClient extends Client {

    private static final long TIMEOUT_NANOS_MIN = 1_500_000_000L;
    private static final long TIMEOUT_NANOS_MAX = 6_000_000_000L;

    private final Pace pace;
    /** Marks a read-only client, which a leader that has unknowingly lost its followers could keep serving. */
    private final boolean onlyReads;

    private final Mixture mixture;
    private final Requests requests;
    private long lastModRevision;

    KvClient(Workload workload, Pace pace, boolean onlyReads, Keys keys, Mixture mixture) {
        super(workload, "kv-client", TIMEOUT_NANOS_MAX);
        this.pace = pace;
        this.onlyReads = onlyReads;
        this.mixture = mixture;
        this.requests = new Requests(records, keys, mixture, number, random.split());
        this.at = random.nextInt(16);
    }

    void next() {
        if (records.stopping()) return;
        world.after(pace.pauseNanos(world.now(), random), this::ask);
    }

    private void ask() {
        if (records.stopping()) return;
        if (random.nextInt(40) == 0) at++;
        int dice = onlyReads ? mixture.puts() + random.nextInt(mixture.reads()) : random.nextInt(Mixture.WHOLE);
        int reads = dice - mixture.puts();
        int deletes = reads - mixture.reads();
        if (reads < 0) {
            send(Rpc.put(), requests.put());
        } else if (deletes < 0 && reads % 4 > 0) {
            send(Rpc.range(), requests.range(false));
        } else if (deletes < 0) {
            send(Rpc.rangeStream(), requests.range(true));
        } else if (deletes < mixture.deletes()) {
            send(Rpc.delete(), requests.delete());
        } else {
            send(Rpc.txn(), requests.txn(lastModRevision));
        }
    }

    /** Sends a request and records the contents of the response. */
    private <Q extends Message, T extends Message> void send(Method<Q, T> method, Q request) {
        Operation operation = new Operation(number, request, world.now());
        if (method.equals(Rpc.rangeStream()) && request instanceof RangeRequest range && range.getRevision() == 0) {
            operation.streamedFrom(range.getSerializable() ? 1 : records.seenRevision());
        }
        records.operations.add(operation);
        long timeout = random.nextLong(TIMEOUT_NANOS_MIN, TIMEOUT_NANOS_MAX);
        call(current(), method, request, timeout, answer -> {
            if (operation.ended(answer, world.now())) records.completed(operation);
            boolean learner = answer instanceof Answer.Failed<T>(Status why)
                    && why.message().endsWith("for learner");
            if (learner || operation.outcome() == Operation.Outcome.UNKNOWN) at++;
            if (operation.response() instanceof RangeResponse range && range.getKvsCount() > 0) {
                lastModRevision = range.getKvsList().getLast().getModRevision();
            }
            next();
        });
    }
}
