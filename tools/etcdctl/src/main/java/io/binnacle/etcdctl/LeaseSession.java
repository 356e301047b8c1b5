package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A lease that is kept alive in the background for as long as it is needed. It is never revoked, only left to expire.
 */
final class LeaseSession implements AutoCloseable {
    static final long TTL_DEFAULT_SECONDS = 60;

    private final long lease;
    private final long ttlNanos;
    private final Thread renewals;
    /** Completed when the lease is gone. */
    private final CompletableFuture<Void> expired = new CompletableFuture<>();

    private LeaseSession(Client client, long lease, long ttlNanos) {
        this.lease = lease;
        this.ttlNanos = ttlNanos;
        KeepAlive keepAlive = new KeepAlive(client, lease, System.nanoTime() + ttlNanos);
        this.renewals = ClientConfig.thread(() -> renew(keepAlive));
    }

    /** Grants a lease and starts renewing it. */
    static LeaseSession begin(Client client, long ttlSeconds) throws RpcFailure {
        var reply = client.unary(
                Rpc.leaseGrant(),
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(),
                Client.FOREVER);
        LeaseSession session = new LeaseSession(client, reply.getID(), TimeUnit.SECONDS.toNanos(reply.getTTL()));
        session.renewals.start();
        return session;
    }

    private void renew(KeepAlive keepAlive) {
        try (keepAlive) {
            for (var reply = keepAlive.renew(); reply != null && reply.getTTL() > 0; reply = keepAlive.renew()) {
                keepAlive.pause(reply.getTTL());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            expired.complete(null); // renewals have stopped
        }
    }

    long lease() {
        return lease;
    }

    /** The lease's lifetime without a renewal. */
    long ttlNanos() {
        return ttlNanos;
    }

    CompletableFuture<Void> expired() {
        return expired;
    }

    @Override
    public void close() {
        renewals.interrupt();
    }
}
