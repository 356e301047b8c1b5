package io.binnacle.proxy.grpc;

/**
 * What the proxy is to do besides passing calls on.
 *
 * @param namespace what is put before all keys; empty for nothing
 * @param hostName name of this machine
 * @param advertised where clients reach the proxy; empty if they are to be told of the members themselves
 * @param resolverPrefix of the keys under which proxies are listed; empty for no list
 * @param resolverSeconds how long such an entry outlives its proxy
 * @param syncNanos how often to ask who the members are; 0 for never
 * @param ordered whether reads must not go back in time
 * @param leasingPrefix of the keys by which proxies agree on who answers reads without the cluster; empty for nobody
 */
public record ProxySettings(
        String namespace,
        String hostName,
        String advertised,
        String resolverPrefix,
        long resolverSeconds,
        long syncNanos,
        boolean ordered,
        String leasingPrefix) {}
