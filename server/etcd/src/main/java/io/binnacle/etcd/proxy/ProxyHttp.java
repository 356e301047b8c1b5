package io.binnacle.etcd.proxy;

import io.binnacle.base.Threads;
import io.binnacle.base.metrics.ProcessSeries;
import io.binnacle.base.metrics.Series;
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

    private ProxyHttp() {}

    /** {@code self} connects to the proxy the same way its clients do. */
    static HttpRoutes routes(
            Upstream cluster, Upstream self, Series series, HttpHandler memberMetrics, Offload offload) {
        return HttpRoutes.builder(PlainAnswers::notFound)
                .exact("/metrics", memberMetrics)
                .exact("/health", PlainAnswers.getOnly(exchange -> health(exchange, cluster)))
                .exact("/proxy/metrics", new MetricsHttp(series::text, offload))
                .exact("/proxy/health", PlainAnswers.getOnly(exchange -> health(exchange, self)))
                .build();
    }

    /** The proxy's own metrics: the cache and watch coalescing under etcd's names, then the others and the process. */
    static Series series(GrpcProxy proxy, Series.Family... others) {
        Series series = new Series();
        series.gauge("etcd_grpc_proxy_cache_hits_total", "Total number of cache hits", proxy.cache()::hits);
        series.gauge("etcd_grpc_proxy_cache_keys_total", "Total number of keys/ranges cached", proxy.cache()::size);
        series.gauge("etcd_grpc_proxy_cache_misses_total", "Total number of cache misses", proxy.cache()::misses);
        series.gauge(
                "etcd_grpc_proxy_watchers_coalescing_total",
                "Total number of current watchers coalescing",
                proxy::sharedWatchers);
        for (Series.Family family : others) series.family(family);
        ProcessSeries.add(series);
        return series;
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
