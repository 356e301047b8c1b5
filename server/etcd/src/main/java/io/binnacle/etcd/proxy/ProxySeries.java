package io.binnacle.etcd.proxy;

import io.binnacle.base.metrics.ProcessSeries;
import io.binnacle.base.metrics.Series;
import io.binnacle.etcd.metrics.LimitSeries;
import io.binnacle.etcd.metrics.RpcSeries;
import io.binnacle.etcd.metrics.UnexpectedErrors;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.proxy.grpc.GrpcProxy;
import io.binnacle.rpc.RpcObserver;

/** The proxy's own metrics: calls, the process and, under etcd's names, the cache and watch coalescing. */
final class ProxySeries {

    private final Series series = new Series();
    private final RpcSeries rpc = new RpcSeries(false);

    ProxySeries(GrpcProxy proxy, UnexpectedErrors unexpected, CertificateWatch certificates, LimitSeries limits) {
        series.read("etcd_grpc_proxy_cache_hits_total", "gauge", "Total number of cache hits", proxy::cacheHits);
        series.read(
                "etcd_grpc_proxy_cache_keys_total", "gauge", "Total number of keys/ranges cached", proxy::cacheSize);
        series.read("etcd_grpc_proxy_cache_misses_total", "gauge", "Total number of cache misses", proxy::cacheMisses);
        series.read(
                "etcd_grpc_proxy_watchers_coalescing_total",
                "gauge",
                "Total number of current watchers coalescing",
                proxy::sharedWatchers);
        series.family(rpc);
        series.family(unexpected);
        series.family(certificates);
        series.family(limits);
        ProcessSeries.add(series);
    }

    /** The observer that the transport reports to. */
    RpcObserver rpc() {
        return rpc;
    }

    String text() {
        return series.text();
    }
}
