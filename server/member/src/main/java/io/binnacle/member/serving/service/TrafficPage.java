package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.watch.Straggler;
import io.binnacle.mvcc.watch.WatchHub;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Tells root who loads this member: the busiest connections, the costliest reads and the slowest watchers. */
public final class TrafficPage implements HttpHandler {

    private static final int ROWS_MAX = 20;

    private final Services services;
    private final WatchHub watches;
    private final List<? extends Loop> loops;

    /** Takes all event loops that run calls. */
    public TrafficPage(Services services, WatchHub watches, List<? extends Loop> loops) {
        this.services = services;
        this.watches = watches;
        this.loops = loops;
    }

    @Override
    public void handle(HttpExchange exchange) {
        Refusal refusal = services.mayAdminister(exchange);
        if (refusal == null) {
            visit(0, exchange, new TrafficCounters.Totals(), new ArrayList<>());
        } else {
            int status = refusal == Refusal.PERMISSION_DENIED ? 403 : 401;
            respond(exchange, status, new JsonObject().put("error", refusal.text()));
        }
    }

    /** Passes the sums from loop to loop, since each may read only its own tables. */
    private void visit(int index, HttpExchange exchange, TrafficCounters.Totals sum, List<Straggler> stragglers) {
        if (index == loops.size()) {
            exchange.loop().execute(() -> respond(exchange, 200, page(sum, stragglers)));
            return;
        }
        Loop loop = loops.get(index);
        loop.execute(() -> {
            TrafficCounters.Totals totals = services.traffic().totals(loop);
            sum.add(totals.clients, totals.reads, totals.nanos);
            stragglers.addAll(watches.shard(index).stragglers());
            visit(index + 1, exchange, sum, stragglers);
        });
    }

    private static JsonObject page(TrafficCounters.Totals sum, List<Straggler> stragglers) {
        return new JsonObject()
                .put("seconds", Math.max(1, TimeUnit.NANOSECONDS.toSeconds(sum.nanos)))
                .list(
                        "clients",
                        top(sum.clients.entrySet(), row -> row.getValue().weight(), TrafficPage::client))
                .list("reads", top(sum.reads.values(), TrafficCounters.Read::weight, TrafficPage::read))
                .list("watchers", top(stragglers, Straggler::behind, TrafficPage::watcher));
    }

    private static <T> List<JsonObject> top(
            Collection<T> rows, ToLongFunction<T> weight, Function<T, JsonObject> json) {
        return rows.stream()
                .sorted(Comparator.comparingLong(weight).reversed())
                .limit(ROWS_MAX)
                .map(json)
                .toList();
    }

    private static JsonObject client(Map.Entry<String, TrafficCounters.Client> row) {
        TrafficCounters.Client client = row.getValue();
        return new JsonObject()
                .put("address", row.getKey())
                .put("user", client.user)
                .put("agent", client.agent)
                .put("requests", client.requests)
                .put("failures", client.failures)
                .put("receivedBytes", client.receivedBytes)
                .put("sentBytes", client.sentBytes);
    }

    private static JsonObject read(TrafficCounters.Read read) {
        return new JsonObject()
                .put("key", read.key.toUtf8())
                .put("rangeEnd", read.rangeEnd.toUtf8())
                .put("address", read.address)
                .put("requests", read.requests)
                .put("keys", read.keys)
                .put("sentBytes", read.sentBytes);
    }

    private static JsonObject watcher(Straggler watcher) {
        Bytes end = watcher.range().to();
        return new JsonObject()
                .put("address", watcher.client())
                .put("key", TrafficCounters.cut(watcher.range().from()).toUtf8())
                .put("rangeEnd", end == null ? "\0" : TrafficCounters.cut(end).toUtf8())
                .put("behind", watcher.behind())
                .put("cause", watcher.waitsForClient() ? "client" : "history");
    }

    private static void respond(HttpExchange exchange, int status, JsonObject body) {
        exchange.respond(status, Metadata.of("Content-Type", "application/json"), body.toBytes());
    }
}
