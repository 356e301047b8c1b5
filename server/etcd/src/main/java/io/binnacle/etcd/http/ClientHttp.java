package io.binnacle.etcd.http;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Space;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.MetricsHttp;
import io.binnacle.io.Offload;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The non-gRPC HTTP endpoints of a client port: JSON gateway, version, health, metrics and debugging. A metrics port
 * serves only health, metrics and the autopilot's status, without access control, and so names no keys.
 * Safe to use from any event loop.
 */
public final class ClientHttp implements HttpHandler {

    private static final String OLD_PREFIX = "/v3beta/";

    private final HttpRoutes routes;
    private final @Nullable AccessControl access;
    private final List<Mount> mounts;

    /**
     * A subtree of paths and its handler.
     *
     * @param prefix ends with a slash; a request for the prefix without it is redirected
     * @param handler takes the request and its decoded path
     */
    public record Mount(String prefix, BiConsumer<HttpExchange, String> handler) {}

    private ClientHttp(HttpRoutes routes, @Nullable AccessControl access, List<Mount> mounts) {
        this.routes = routes;
        this.access = access;
        this.mounts = List.copyOf(mounts);
    }

    public static ClientHttp metricsPort(LocalMember member, Metrics metrics, Offload offload) {
        return new ClientHttp(
                common(member, metrics, offload, exchange -> false).build(), null, List.of());
    }

    /**
     * The handler of a client port, with further pages by their paths. Access control covers the mounts too.
     *
     * @param readsKeys whether the sender of a request may read all keys, and so may be told their prefixes
     */
    public static ClientHttp clientPort(
            LocalMember member,
            Metrics metrics,
            Offload offload,
            AccessControl access,
            Predicate<HttpExchange> readsKeys,
            Map<String, HttpHandler> pages,
            List<Mount> mounts) {
        HttpRoutes.Builder routes = common(member, metrics, offload, readsKeys);
        routes.exact(
                "/version",
                PlainAnswers.getOnly(exchange -> exchange.respond(
                        200, Metadata.of("Content-Type", "application/json"), PeerHttp.versions(member))));
        pages.forEach((path, page) -> routes.exact(path, PlainAnswers.getOnly(page)));
        return new ClientHttp(routes.build(), access, mounts);
    }

    public static ClientHttp proxyPort(HttpRoutes routes, List<Mount> mounts) {
        return new ClientHttp(routes, null, mounts);
    }

    private static HttpRoutes.Builder common(
            LocalMember member, Metrics metrics, Offload offload, Predicate<HttpExchange> readsKeys) {
        // A proxy asks with its own rights, and passes the answer on to anybody.
        Function<HttpExchange, AutopilotStatus> shown =
                exchange -> exchange.headers().get("via") == null && readsKeys.test(exchange)
                        ? member.autopilot().status()
                        : member.autopilot().statusWithoutKeyNames();
        HealthHttp health = new HealthHttp(member, metrics, shown);
        HttpRoutes.Builder routes = HttpRoutes.builder(PlainAnswers::notFound);
        routes.exact("/metrics", exchange -> {
            Space space = shown.apply(exchange).space();
            new MetricsHttp(() -> metrics.text(space), offload).handle(exchange);
        });
        routes.exact("/health", PlainAnswers.getOnly(health::health));
        routes.exact(
                AutopilotStatus.PATH, PlainAnswers.getOnly(exchange -> autopilot(exchange, shown.apply(exchange))));
        for (String probe : HealthHttp.PROBES) {
            routes.exact(probe, PlainAnswers.getOnly(exchange -> health.probe(exchange, probe)));
        }
        return routes;
    }

    private static void autopilot(HttpExchange exchange, AutopilotStatus status) {
        JsonWriter json = status.write(new JsonWriter(new StringBuilder()));
        exchange.respond(200, Metadata.of("Content-Type", "application/json"), Bytes.utf8(json + "\n"));
    }

    @Override
    public boolean claims(String path) {
        return mountOf(path) != null;
    }

    private @Nullable Mount mountOf(String path) {
        for (Mount mount : mounts) {
            if (path.startsWith(mount.prefix())) return mount;
        }
        return null;
    }

    @Override
    public void handle(HttpExchange exchange) {
        String raw = exchange.path();
        if (access != null && raw.startsWith(OLD_PREFIX)) raw = JsonApi.PREFIX + raw.substring(OLD_PREFIX.length());
        String path = HttpPaths.decoded(raw);
        if (path == null) {
            PlainAnswers.badRequest(exchange);
            return;
        }
        if (access != null && !access.admits(exchange, path)) return;
        raw = HttpPaths.presentable(raw);
        String clean = HttpPaths.clean(raw);
        boolean isRoot = !claims(clean) && claims(clean + "/");
        Mount mount = mountOf(path);
        if (!exchange.method().equals("CONNECT") && (isRoot || !clean.equals(raw))) {
            PlainAnswers.redirect(exchange, isRoot ? clean + "/" : clean);
        } else if (mount != null) {
            mount.handler().accept(exchange, path);
        } else {
            routes.find(path).handle(exchange);
        }
    }
}
