package io.binnacle.etcd.http;

import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.MetricsHttp;
import io.binnacle.io.Offload;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.member.cluster.PeerHttp;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * The non-gRPC HTTP endpoints of a client port: JSON gateway, version, health, metrics and debugging. A metrics port
 * serves only health and metrics, without access control. Safe to use from any event loop.
 */
public final class ClientHttp implements HttpHandler {

    private static final String OLD_PREFIX = "/v3beta/";

    private final HttpRoutes routes;
    private final @Nullable AccessControl access;
    private final @Nullable JsonApi gateway;
    private final @Nullable Profiles profiles;

    private ClientHttp(
            HttpRoutes routes, @Nullable AccessControl access, @Nullable JsonApi gateway, @Nullable Profiles profiles) {
        this.routes = routes;
        this.access = access;
        this.gateway = gateway;
        this.profiles = profiles;
    }

    /** The handler of a metrics port. */
    public static ClientHttp metricsPort(LocalMember member, Metrics metrics, Offload offload) {
        return new ClientHttp(common(member, metrics, offload).build(), null, null, null);
    }

    /**
     * Creates the handler for a client port.
     *
     * @param gateway null to disable the gateway
     * @param profiles null to disable profiling
     */
    public static ClientHttp clientPort(
            LocalMember member,
            Metrics metrics,
            Offload offload,
            AccessControl access,
            DebugVars vars,
            @Nullable JsonApi gateway,
            @Nullable Profiles profiles) {
        HttpRoutes.Builder routes = common(member, metrics, offload);
        routes.exact(
                "/version",
                PlainAnswers.getOnly(exchange -> exchange.respond(
                        200, Metadata.of("Content-Type", "application/json"), PeerHttp.versions(member))));
        routes.exact("/debug/vars", PlainAnswers.getOnly(vars));
        return new ClientHttp(routes.build(), access, gateway, profiles);
    }

    /** Creates the handler for a proxy; pass {@code profiles} only if profiling is enabled. */
    public static ClientHttp proxyPort(HttpRoutes routes, @Nullable Profiles profiles) {
        return new ClientHttp(routes, null, null, profiles);
    }

    private static HttpRoutes.Builder common(LocalMember member, Metrics metrics, Offload offload) {
        HealthHttp health = new HealthHttp(member, metrics);
        HttpRoutes.Builder routes = HttpRoutes.builder(PlainAnswers::notFound);
        routes.exact("/metrics", new MetricsHttp(metrics::text, offload));
        routes.exact("/health", PlainAnswers.getOnly(health::health));
        for (String probe : HealthHttp.PROBES) {
            routes.exact(probe, PlainAnswers.getOnly(exchange -> health.probe(exchange, probe)));
        }
        return routes;
    }

    @Override
    public boolean claims(String path) {
        return (gateway != null && path.startsWith(JsonApi.PREFIX))
                || (profiles != null && path.startsWith(Profiles.PREFIX));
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
        boolean isRoot = (gateway != null && (clean + "/").equals(JsonApi.PREFIX))
                || (profiles != null && (clean + "/").equals(Profiles.PREFIX));
        if (!exchange.method().equals("CONNECT") && (isRoot || !clean.equals(raw))) {
            PlainAnswers.redirect(exchange, isRoot ? clean + "/" : clean);
        } else if (gateway != null && path.startsWith(JsonApi.PREFIX)) {
            gateway.handle(exchange, path);
        } else if (profiles != null && path.startsWith(Profiles.PREFIX)) {
            profiles.handle(exchange, path.substring(Profiles.PREFIX.length()));
        } else {
            routes.find(path).handle(exchange);
        }
    }
}
