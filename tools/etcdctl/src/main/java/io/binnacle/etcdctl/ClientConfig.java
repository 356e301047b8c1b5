package io.binnacle.etcdctl;

import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * Connection settings for a cluster.
 *
 * @param endpoints in the order given
 * @param tls certificates and verification settings
 * @param credentials the caller's credentials
 * @param dialNanos the login timeout
 * @param keepaliveNanos idle time before a connection is probed
 * @param keepaliveTimeoutNanos how long a probe may go unanswered
 * @param sendBytesMax maximum request size, 0 for the default
 * @param receiveBytesMax maximum response size, 0 for the default
 * @param threads creates the connection threads
 */
record ClientConfig(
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

    ClientConfig {
        endpoints = List.copyOf(endpoints);
    }

    /** Creates a connection thread. Uses a platform thread because virtual threads cost more at startup. */
    static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "connection");
        thread.setDaemon(true);
        return thread;
    }

    /** A copy with different endpoints for the same cluster. */
    ClientConfig at(List<String> others) {
        return new ClientConfig(
                others,
                tls,
                credentials,
                dialNanos,
                keepaliveNanos,
                keepaliveTimeoutNanos,
                sendBytesMax,
                receiveBytesMax,
                threads);
    }

    /** A copy that uses virtual threads, for runs with too many connections for platform threads. */
    ClientConfig many() {
        return new ClientConfig(
                endpoints,
                tls,
                credentials,
                dialNanos,
                keepaliveNanos,
                keepaliveTimeoutNanos,
                sendBytesMax,
                receiveBytesMax,
                Thread.ofVirtual().factory());
    }

    int sendLimit() {
        return sendBytesMax <= 0 ? SEND_DEFAULT : sendBytesMax;
    }

    int receiveLimit() {
        return receiveBytesMax <= 0 ? Integer.MAX_VALUE : receiveBytesMax;
    }
}
