package io.binnacle.bench.operations;

import static io.binnacle.bench.operations.Operation.once;
import static io.binnacle.bench.operations.Operation.prepared;
import static io.binnacle.bench.operations.Operation.simple;
import static io.binnacle.bench.operations.Route.CLUSTER;
import static io.binnacle.bench.operations.Route.GRPC;
import static io.binnacle.bench.operations.Route.PROXY;
import static io.binnacle.bench.operations.Route.TLS;

import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.scenario.ServerState;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import java.util.List;

/** Puts, transactions, deletions, and the calls that rewrite the database. */
final class WriteOperations {

    private static final String WRITTEN = "/written/";
    private static final String DELETED = "/deleted/";

    private WriteOperations() {}

    static List<Operation> defragmentation(Shape shape) {
        return once(
                "Defragment",
                client -> {
                    client.site.updateSome(client, shape);
                    compaction(client).run();
                    return () -> client.call(Request.ofNumbers(Method.DEFRAGMENT));
                },
                GRPC);
    }

    static List<Operation> of(Shape shape) {
        Request small = Request.put(WRITTEN, shape.smallBytes());
        Request update = Request.guardedUpdate(shape.prefix(), shape.objectBytes());
        Request many = Request.putMany(WRITTEN, shape.txnOps(), shape.smallBytes(), 0);
        Request large = Request.put(WRITTEN, shape.largeBytes());
        return Operation.joined(List.of(
                once(
                        "a compaction",
                        client -> {
                            putMany(client, WRITTEN, shape, 0);
                            return compaction(client);
                        },
                        GRPC),
                prepared(
                        "puts, saturated",
                        client -> client.saturates(small, shape.inFlight(), shape.keys()),
                        GRPC,
                        TLS,
                        PROXY,
                        CLUSTER),
                prepared(
                        "guarded updates, saturated",
                        client -> client.saturates(update, shape.inFlight(), shape.keys()),
                        GRPC,
                        TLS,
                        CLUSTER),
                simple("a put", client -> client.call(small), GRPC, TLS, PROXY, CLUSTER),
                simple("a transaction of puts", client -> client.call(many), GRPC, CLUSTER),
                simple(
                        "a put and its deletion",
                        client -> {
                            client.call(Request.put(DELETED, shape.objectBytes()));
                            delete(client, true, 1);
                        },
                        GRPC),
                once(
                        "a deletion of many keys",
                        client -> {
                            long keys = putMany(client, DELETED, shape, 0);
                            return () -> delete(client, false, keys);
                        },
                        GRPC,
                        CLUSTER),
                simple(
                        "a role is added and deleted",
                        client -> {
                            client.call(
                                    Method.ROLE_ADD,
                                    AuthRoleAddRequest.newBuilder().setName("brief"));
                            client.call(
                                    Method.ROLE_DELETE,
                                    AuthRoleDeleteRequest.newBuilder().setRole("brief"));
                        },
                        GRPC),
                simple("a large put", client -> client.call(large), GRPC, TLS, PROXY, CLUSTER)));
    }

    /** Writes about a fifth as many small keys as the store has objects, and returns how many. */
    static long putMany(Client client, String prefix, Shape shape, long lease)
            throws IOException, InterruptedException {
        Request many = Request.putMany(prefix, shape.txnOps(), shape.smallBytes(), lease);
        long txns = Math.ceilDiv(shape.keys() / 5, shape.txnOps());
        for (long at = 0; at < txns; at++) client.call(many.at(at));
        return txns * shape.txnOps();
    }

    private static Operation.Step compaction(Client client) throws IOException, InterruptedException {
        long revision = ServerState.revision(client.member);
        return () -> client.call(Method.COMPACT, Kv.compact(revision).setPhysical(true));
    }

    private static void delete(Client client, boolean previous, long keys) throws IOException, InterruptedException {
        RangeRequest.Builder all = Kv.prefix(DELETED);
        DeleteRangeRequest.Builder request =
                Kv.delete(DELETED).setRangeEnd(all.getRangeEnd()).setPrevKv(previous);
        long deleted = DeleteRangeResponse.parseFrom(client.call(Method.DELETE_RANGE, request))
                .getDeleted();
        if (deleted != keys) throw new IOException(deleted + " of " + keys + " keys were deleted");
    }
}
