package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Renews one lease over a stream, failing over to a new stream at the next endpoint. Not thread-safe. */
final class KeepAlive implements AutoCloseable {
    private static final long PAUSE_NANOS = 500_000_000;

    private final Client client;
    private final long lease;
    private Client.@Nullable Stream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream;
    /** When the lease expires unless renewed, as a {@link System#nanoTime} value. */
    private long endNanos;

    KeepAlive(Client client, long lease, long endNanos) {
        this.client = client;
        this.lease = lease;
        this.endNanos = endNanos;
    }

    /**
     * Renews the lease, retrying on any error from an individual member: a restarted member has lost its tokens, a
     * learner rejects the call, and a former leader cannot be sure.
     *
     * @return null if the lease expired before a response arrived; a TTL of 0 or less means that the lease is gone
     */
    @Nullable
    LeaseKeepAliveResponse renew() throws InterruptedException {
        for (long left = left(); left > 0; left = left()) {
            long asked = System.nanoTime();
            try {
                // Do not let one unresponsive member use up all the remaining time.
                LeaseKeepAliveResponse reply = ask(Math.max(PAUSE_NANOS, left / 2));
                if (reply != null) {
                    endNanos = asked + TimeUnit.SECONDS.toNanos(reply.getTTL());
                    return reply;
                }
            } catch (RpcFailure e) {
                // the next endpoint may succeed
            }
            close();
            TimeUnit.NANOSECONDS.sleep(Math.min(PAUSE_NANOS, left()));
        }
        return null;
    }

    /** Renews the lease once. A rejection is final, but the call waits for an unavailable member. */
    LeaseKeepAliveResponse renewOnce() throws RpcFailure, InterruptedException {
        while (true) {
            try {
                LeaseKeepAliveResponse reply = ask(Client.FOREVER);
                if (reply != null) return reply;
            } catch (RpcFailure e) {
                if (!client.passing(e)) throw e;
            }
            close();
            TimeUnit.NANOSECONDS.sleep(PAUSE_NANOS);
        }
    }

    private long left() {
        return endNanos - System.nanoTime();
    }

    private @Nullable LeaseKeepAliveResponse ask(long nanos) throws RpcFailure, InterruptedException {
        long began = System.nanoTime();
        if (stream == null) stream = client.stream(Rpc.leaseKeepAlive(), false, nanos, Client.FOREVER);
        stream.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        return nanos == Client.FOREVER ? stream.next() : stream.next(nanos - (System.nanoTime() - began));
    }

    /** Sleeps until the next renewal is due, a third of the TTL (in seconds) later. */
    void pause(long ttlSeconds) throws InterruptedException {
        Thread.sleep(Math.max(1, ttlSeconds * 1_000 / 3));
    }

    @Override
    public void close() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
