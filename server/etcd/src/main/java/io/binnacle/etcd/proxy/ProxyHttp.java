package io.binnacle.etcd.proxy;

import io.binnacle.base.Threads;
import io.binnacle.etcd.http.PlainAnswers;
import io.binnacle.etcd.metrics.MetricsHttp;
import io.binnacle.io.Offload;
import io.binnacle.proxy.grpc.GrpcProxy;
import io.binnacle.proxy.grpc.Upstream;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A proxy's HTTP endpoints. Those under {@code /proxy} describe the proxy itself; the rest describe the cluster. */
final class ProxyHttp {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyHttp.class);

    private final Upstream cluster;
    private final Upstream self;
    private final ProxySeries series;
    private final HttpHandler memberMetrics;

    /** {@code self} connects to the proxy the same way its clients do. */
    ProxyHttp(Upstream cluster, Upstream self, ProxySeries series, HttpHandler memberMetrics) {
        this.cluster = cluster;
        this.self = self;
        this.series = series;
        this.memberMetrics = memberMetrics;
    }

    HttpRoutes routes(Offload offload) {
        return HttpRoutes.builder(PlainAnswers::notFound)
                .exact("/metrics", memberMetrics)
                .exact("/health", PlainAnswers.getOnly(exchange -> health(exchange, cluster)))
                .exact("/proxy/metrics", new MetricsHttp(series::text, offload))
                .exact("/proxy/health", PlainAnswers.getOnly(exchange -> health(exchange, self)))
                .build();
    }

    /** Answers with the result of a read, or with 500 if the check itself fails. */
    static void health(HttpExchange exchange, Upstream through) {
        Threads.virtual("health", LOG::error).start(() -> {
            Runnable outcome = () -> PlainAnswers.text(exchange, 500, "Internal Server Error\n");
            try {
                String trouble = GrpcProxy.trouble(through);
                outcome = () -> PlainAnswers.health(exchange, trouble);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } finally {
                exchange.loop().execute(outcome);
            }
        });
    }
}
