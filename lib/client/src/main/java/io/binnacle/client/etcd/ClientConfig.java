package io.binnacle.client.etcd;

import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connection settings for a cluster.
 *
 * @param endpoints in the order given
 * @param dialNanos the login timeout
 * @param keepaliveNanos idle time before a connection is probed
 * @param keepaliveTimeoutNanos how long a probe may go unanswered
 * @param sendBytesMax maximum request size, 0 for the default
 * @param receiveBytesMax maximum response size, 0 for the default
 * @param threads creates the connection threads
 */
public record ClientConfig(
        List<String> endpoints,
        TlsSettings tls,
        Credentials credentials,
        long dialNanos,
        long keepaliveNanos,
        long keepaliveTimeoutNanos,
        int sendBytesMax,
        int receiveBytesMax,
        ThreadFactory threads) {
    private static final int SEND_DEFAULT = 2 << 20;
    private static final long KEEPALIVE_MILLIS_MIN = 10_000;

    public ClientConfig {
        endpoints = List.copyOf(endpoints);
    }

    /** Creates a connection thread. Uses a platform thread because virtual threads cost more at startup. */
    public static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "connection");
        thread.setDaemon(true);
        return thread;
    }

    /** A copy with different endpoints for the same cluster. */
    public ClientConfig at(List<String> others) {
        return with(others, threads);
    }

    /** A copy that uses virtual threads, for runs with too many connections for platform threads. */
    public ClientConfig many() {
        return with(endpoints, Thread.ofVirtual().factory());
    }

    private ClientConfig with(List<String> urls, ThreadFactory factory) {
        return new ClientConfig(
                urls,
                tls,
                credentials,
                dialNanos,
                keepaliveNanos,
                keepaliveTimeoutNanos,
                sendBytesMax,
                receiveBytesMax,
                factory);
    }

    /** Whether connections use TLS, which the first endpoint decides. */
    public boolean secured() {
        return Endpoint.of(endpoints.getFirst()).secured(tls.configured());
    }

    /** The settings for the connections; {@code context} is null unless they are {@link #secured}. */
    public ChannelSettings transport(@Nullable SSLContext context, String userAgent) {
        return new ChannelSettings(
                endpoints.stream().map(Endpoint::of).toList(),
                context,
                !tls.unchecked(),
                "",
                userAgent,
                receiveLimit(),
                (int) Math.clamp(keepaliveNanos / 1_000_000, KEEPALIVE_MILLIS_MIN, Integer.MAX_VALUE),
                Math.clamp(keepaliveTimeoutNanos / 1_000_000, 1, Integer.MAX_VALUE),
                false,
                threads);
    }

    int sendLimit() {
        return sendBytesMax <= 0 ? SEND_DEFAULT : sendBytesMax;
    }

    int receiveLimit() {
        return receiveBytesMax <= 0 ? Integer.MAX_VALUE : receiveBytesMax;
    }
}
