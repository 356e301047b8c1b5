package io.binnacle.client;

import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How to reach servers that are as good as each other.
 *
 * @param endpoints where they are, at least one
 * @param tls how connections are secured; null for not at all
 * @param namesChecked whether a certificate must be for the name that was asked for
 * @param serverName that name; empty for the endpoint's host
 * @param userAgent what the program calls itself
 * @param messageBytesMax longest reply
 * @param keepaliveMillis silence after which a connection with calls is probed; 0 for never
 * @param keepaliveTimeoutMillis how long a probe may stay unanswered
 * @param keepaliveIdle whether a connection without calls is probed as well
 * @param threads makes the thread of each connection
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
        ThreadFactory threads) {
    /** Servers take pings that come faster for an attack. */
    private static final long KEEPALIVE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

    /** Copies the list. */
    public ChannelSettings {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * What to make of the time between probes that a user gave: never for 0, and not so soon that servers end the
     * connection for it.
     */
    public static int keepaliveMillis(long nanos) {
        return nanos <= 0
                ? 0
                : (int) Math.min(
                        Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(Math.max(nanos, KEEPALIVE_NANOS_MIN)));
    }

    /** The name of the server at an endpoint, as requests and certificates have it. */
    String authority(Endpoint endpoint) {
        if (!serverName.isEmpty()) return serverName;
        return endpoint.socketFile() ? "localhost" : endpoint.target();
    }
}
