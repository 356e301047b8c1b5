package io.binnacle.bench.operations;

import static io.binnacle.bench.operations.Operation.prepared;
import static io.binnacle.bench.operations.Operation.simple;
import static io.binnacle.bench.operations.Route.CLUSTER;
import static io.binnacle.bench.operations.Route.GRPC;
import static io.binnacle.bench.operations.Route.PROXY;
import static io.binnacle.bench.operations.Route.TLS;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeRequest.SortOrder;
import io.binnacle.api.etcdserverpb.RangeRequest.SortTarget;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import java.util.List;

/** Gets, lists, and the calls that only look at a member. */
final class ReadOperations {

    private ReadOperations() {}

    static List<Operation> of(Shape shape) {
        return Operation.joined(List.of(gets(shape), lists(shape), maintenance(shape)));
    }

    private static List<Operation> gets(Shape shape) {
        Request object = Request.get(shape.prefix(), false);
        TxnRequest.Builder gets = Kv.txn();
        for (int at = 0; at < shape.txnOps(); at++) gets.addSuccess(Kv.op(Kv.get(key(shape, at))));
        return Operation.joined(List.of(
                prepared(
                        "gets, saturated",
                        client -> client.saturates(object, shape.inFlight(), shape.keys()),
                        GRPC,
                        TLS,
                        PROXY,
                        CLUSTER),
                prepared(
                        "short lists, saturated",
                        client -> client.saturates(
                                Request.page(shape.prefix(), shape.listKeys()), shape.inFlight() / 10, shape.keys()),
                        GRPC,
                        PROXY),
                read("a get", Request.get(Site.SMALL, false), shape.smallBytes(), GRPC, TLS, PROXY, CLUSTER),
                read("a serializable get", Request.get(Site.SMALL, true), shape.smallBytes(), GRPC, PROXY),
                read("a large get", Request.get(Site.LARGE, false), shape.largeBytes(), GRPC, TLS, PROXY),
                read(
                        "a transaction of gets",
                        Request.of(Method.TXN, gets),
                        (long) shape.txnOps() * shape.objectBytes(),
                        GRPC),
                simple(
                        "a new connection with one get",
                        client -> client.connect().close(),
                        GRPC,
                        TLS,
                        PROXY)));
    }

    private static List<Operation> lists(Shape shape) {
        RangeRequest.Builder all = Kv.prefix(shape.prefix());
        RangeRequest.Builder last = all.clone().setLimit(shape.listKeys()).setSortOrder(SortOrder.DESCEND);
        long listBytes = (long) shape.listKeys() * shape.objectBytes();
        return Operation.joined(List.of(
                list("a short list", Kv.get(key(shape, 0), key(shape, shape.listKeys())), listBytes, GRPC, TLS, PROXY),
                prepared("all in pages", client -> paged(client, shape), GRPC, TLS, PROXY, CLUSTER),
                list("all in one response", all, shape.storedBytes(), GRPC, TLS, PROXY),
                simple("all as a stream", client -> drain(client, Request.stream(shape.prefix()), shape), GRPC),
                prepared(
                        "all at a past revision",
                        client -> {
                            long past = client.site.createdRevision();
                            return client.calls(
                                    Request.of(Method.RANGE, all.clone().setRevision(past)), shape.storedBytes());
                        },
                        GRPC),
                list("all keys without values", all.clone().setKeysOnly(true), shape.keys(), GRPC),
                list("a count", all.clone().setCountOnly(true), 1, GRPC),
                list("the newest keys", last.clone().setSortTarget(SortTarget.MOD), listBytes, GRPC),
                list("the greatest values", last.clone().setSortTarget(SortTarget.VALUE), listBytes, GRPC)));
    }

    private static List<Operation> maintenance(Shape shape) {
        return Operation.joined(List.of(
                read("Status", Request.ofNumbers(Method.STATUS), 1, GRPC),
                read("MemberList", Request.ofNumbers(Method.MEMBER_LIST), 1, GRPC, CLUSTER),
                read("HashKV", Request.ofNumbers(Method.HASH_KV), 1, GRPC),
                read("Hash", Request.ofNumbers(Method.HASH), 1, GRPC),
                simple("Snapshot", client -> drain(client, Request.ofNumbers(Method.SNAPSHOT), shape), GRPC, TLS)));
    }

    private static Operation.Step paged(Client client, Shape shape) {
        Request page = Request.page(shape.prefix(), shape.pageKeys());
        return () -> {
            long bytes = 0;
            for (long first = 0; first < shape.keys(); first += shape.pageKeys())
                bytes += client.call(page.at(first)).length;
            Client.requireBytes(bytes, shape.storedBytes());
        };
    }

    private static void drain(Client client, Request request, Shape shape) throws IOException, InterruptedException {
        Client.requireBytes(client.connection.drain(request, Client.SECONDS_MAX), shape.storedBytes());
    }

    private static List<Operation> list(String what, RangeRequest.Builder range, long bytesMin, Route... routes) {
        return read(what, Request.of(Method.RANGE, range), bytesMin, routes);
    }

    private static List<Operation> read(String what, Request request, long bytesMin, Route... routes) {
        return prepared(what, client -> client.calls(request, bytesMin), routes);
    }

    private static String key(Shape shape, long number) {
        return Request.key(shape.prefix(), number).toUtf8();
    }
}
