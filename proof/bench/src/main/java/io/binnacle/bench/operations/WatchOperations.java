package io.binnacle.bench.operations;

import static io.binnacle.bench.operations.Operation.prepared;
import static io.binnacle.bench.operations.Operation.simple;
import static io.binnacle.bench.operations.Route.CLUSTER;
import static io.binnacle.bench.operations.Route.GRPC;
import static io.binnacle.bench.operations.Route.PROXY;
import static io.binnacle.bench.operations.Route.TLS;

import io.binnacle.bench.load.Duplex;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Watchers that catch up, and watchers that wait. */
final class WatchOperations {

    private static final String WATCHED = "/watched/";
    private static final Request WATCH = Request.watch(WATCHED, false);

    private WatchOperations() {}

    static List<Operation> replays(Shape shape) {
        return Operation.joined(List.of(
                prepared(
                        "a replay with previous values",
                        client -> replay(client, shape, true),
                        GRPC,
                        TLS,
                        PROXY,
                        CLUSTER),
                prepared("a replay", client -> replay(client, shape, false), GRPC)));
    }

    private static Operation.Step replay(Client client, Shape shape, boolean previous) {
        Request watch = Request.watch(shape.prefix(), previous, client.site.createdRevision() + 1);
        long bytesMin = (previous ? 2 : 1) * shape.storedBytes();
        return () -> Client.requireBytes(client.connection.replay(watch, shape.keys(), Client.SECONDS_MAX), bytesMin);
    }

    static List<Operation> live(Shape shape) {
        return Operation.joined(List.of(
                prepared(
                        "a put and its event",
                        client -> fanOut(client, 1, 1, shape.objectBytes()),
                        GRPC,
                        PROXY,
                        CLUSTER),
                prepared(
                        "a put to many watchers on one stream",
                        client -> fanOut(client, 1, shape.watchers(), shape.smallBytes()),
                        GRPC,
                        TLS,
                        PROXY),
                prepared(
                        "a put to many streams",
                        client -> fanOut(client, shape.watchers(), 1, shape.smallBytes()),
                        GRPC,
                        PROXY),
                prepared("a large put to ten streams", client -> fanOut(client, 10, 1, shape.largeBytes()), GRPC),
                simple(
                        "many watchers are created",
                        client -> watch(client, shape.watchers()).close(),
                        GRPC,
                        PROXY)));
    }

    private static Operation.Step fanOut(Client client, int streams, int watchersEach, int valueBytes)
            throws IOException, InterruptedException {
        List<Duplex> open = new ArrayList<>();
        while (open.size() < streams) open.add(watch(client, watchersEach));
        Request put = Request.put(WATCHED, valueBytes);
        return () -> {
            client.call(put);
            for (Duplex stream : open) {
                for (int at = 0; at < watchersEach; at++) Client.requireBytes(stream.take().length, valueBytes);
            }
        };
    }

    private static Duplex watch(Client client, int watchers) throws IOException, InterruptedException {
        Duplex stream = new Duplex(client.connection, Method.WATCH);
        for (int at = 0; at < watchers; at++) stream.send(WATCH);
        for (int at = 0; at < watchers; at++) stream.take();
        return stream;
    }
}
