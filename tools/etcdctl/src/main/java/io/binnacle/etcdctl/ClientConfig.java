package io.binnacle.etcdctl;

import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * How to reach a cluster.
 *
 * @param endpoints in the order given
 * @param tls certificates and what to check
 * @param credentials who asks
 * @param dialNanos how long logging in may take
 * @param keepaliveNanos pause before a connection is probed
 * @param keepaliveTimeoutNanos how long a probe may stay unanswered
 * @param sendBytesMax longest request, 0 for the default
 * @param receiveBytesMax longest reply, 0 for the default
 * @param threads makes the threads of connections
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

    /** A thread of a connection: one of the system's, since those that are not cost more to begin with. */
    static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "connection");
        thread.setDaemon(true);
        return thread;
    }

    /** The same cluster through other endpoints. */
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

    /** The same for a run with many connections, which would be too many of the system's threads. */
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
