package io.binnacle.proxy.grpc;

/**
 * Settings for the proxy's features beyond plain forwarding.
 *
 * @param namespace prefix for all keys; empty for none
 * @param hostName this machine's name
 * @param advertised the proxy's client address; empty to give clients the real member list
 * @param resolverPrefix key prefix under which proxies register; empty to disable registration
 * @param resolverSeconds how long a registration outlives its proxy
 * @param syncNanos member list refresh interval; 0 to disable
 * @param ordered whether to enforce monotonic reads
 * @param leasingPrefix key prefix through which proxies agree on which of them may serve reads locally; empty to
 *     disable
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
