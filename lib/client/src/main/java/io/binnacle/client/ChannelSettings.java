package io.binnacle.client;

import io.binnacle.base.url.ProxyRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings for connecting to a set of interchangeable servers.
 *
 * @param endpoints the server endpoints, at least one
 * @param tls the TLS context; null for plaintext
 * @param namesChecked whether the server's certificate must match the expected name
 * @param serverName the expected name; empty for the endpoint's host
 * @param messageBytesMax the maximum response size
 * @param keepaliveMillis the idle time after which a connection with open calls is pinged; 0 disables pings
 * @param keepaliveTimeoutMillis how long to wait for a ping response
 * @param keepaliveIdle whether connections without calls are pinged too
 * @param threads creates each connection's thread
 * @param gatherMillis how long small responses may pile up unread, which saves a wake-up for each; usually 0
 * @param proxies which endpoints are behind a forward proxy
 */
public record ChannelSettings(
        List<Endpoint> endpoints,
        @Nullable SSLContext tls,
        boolean namesChecked,
        String serverName,
        String userAgent,
        int messageBytesMax,
        int keepaliveMillis,
        int keepaliveTimeoutMillis,
        boolean keepaliveIdle,
        ThreadFactory threads,
        int gatherMillis,
        ProxyRules proxies) {
    /** Servers treat more frequent pings as an attack. */
    private static final long KEEPALIVE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

    public ChannelSettings {
        endpoints = List.copyOf(endpoints);
    }

    /** Settings under which responses are read as soon as they arrive, with the proxies of this process. */
    public ChannelSettings(
            List<Endpoint> endpoints,
            @Nullable SSLContext tls,
            boolean namesChecked,
            String serverName,
            String userAgent,
            int messageBytesMax,
            int keepaliveMillis,
            int keepaliveTimeoutMillis,
            boolean keepaliveIdle,
            ThreadFactory threads) {
        this(
                endpoints,
                tls,
                namesChecked,
                serverName,
                userAgent,
                messageBytesMax,
                keepaliveMillis,
                keepaliveTimeoutMillis,
                keepaliveIdle,
                threads,
                0,
                new ProxyRules(System.getenv()));
    }

    public ChannelSettings gathering(int millis) {
        return with(millis, proxies);
    }

    /** A copy with the proxies of another environment. */
    public ChannelSettings in(Map<String, String> environment) {
        return with(gatherMillis, new ProxyRules(environment));
    }

    private ChannelSettings with(int millis, ProxyRules rules) {
        return new ChannelSettings(
                endpoints,
                tls,
                namesChecked,
                serverName,
                userAgent,
                messageBytesMax,
                keepaliveMillis,
                keepaliveTimeoutMillis,
                keepaliveIdle,
                threads,
                millis,
                rules);
    }

    /**
     * Normalizes a user-supplied keepalive interval: 0 disables pings, and short intervals are raised so that servers
     * do not close the connection.
     */
    public static int keepaliveMillis(long nanos) {
        return nanos <= 0
                ? 0
                : (int) Math.min(
                        Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(Math.max(nanos, KEEPALIVE_NANOS_MIN)));
    }

    /** The server name for an endpoint, as used in requests and certificates. */
    String authority(Endpoint endpoint) {
        if (!serverName.isEmpty()) return serverName;
        return endpoint.socketFile() ? "localhost" : endpoint.target();
    }
}
