package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One watch on its own stream, which resumes where it left off if the connection breaks. One thread reads; another may
 * request progress.
 */
final class Watcher implements AutoCloseable {
    private static final long PAUSE_NANOS = 100_000_000;
    /** Maximum consecutive rejections for a stale token. Each attempt uses a new token. */
    private static final int STALE_MAX = 5;

    private final Client client;
    private final WatchCreateRequest request;
    private Client.@Nullable Stream<WatchRequest, WatchResponse> stream;
    /** The first revision not yet seen; 0 means the current revision. */
    private long next;
    /** The watch fails after this many consecutive "no leader" errors. */
    private final int leaderlessMax;

    private int leaderless;
    private int stale;
    /** Set once the server rejects the watch. */
    private boolean ended;

    private Watcher(Client client, WatchCreateRequest request, int leaderlessMax) {
        this.client = client;
        this.request = request;
        this.next = request.getStartRevision();
        this.leaderlessMax = leaderlessMax;
    }

    /** A watcher that waits while there is no leader. */
    static Watcher patient(Client client, WatchCreateRequest request) {
        return new Watcher(client, request, Integer.MAX_VALUE);
    }

    /** A watcher that fails if no endpoint has a leader, so that the user can try elsewhere. */
    static Watcher impatient(Client client, WatchCreateRequest request) {
        int endpoints = client.endpoints();
        // some may not be connected in the first round
        return new Watcher(client, request, endpoints == 1 ? 1 : 2 * endpoints);
    }

    /** Opens the stream and sends the create request without waiting for the response. */
    synchronized void open() throws RpcFailure, InterruptedException {
        if (stream == null) {
            stream = client.stream(Rpc.watch(), true, Client.FOREVER, Client.FOREVER);
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(request.toBuilder().setStartRevision(next))
                    .build());
        }
    }

    synchronized void askProgress() throws InterruptedException {
        if (stream != null) {
            stream.send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
    }

    private synchronized Client.Stream<WatchRequest, WatchResponse> stream() throws RpcFailure, InterruptedException {
        open();
        return Check.present(stream);
    }

    /** The next response of interest to the caller; null once the watch has ended after a cancellation. */
    @Nullable
    WatchResponse next() throws RpcFailure, InterruptedException {
        while (!ended) {
            WatchResponse reply;
            try {
                reply = stream().next();
            } catch (RpcFailure e) {
                leaderless = e.is("etcdserver: no leader") ? leaderless + 1 : 0;
                if (!client.passing(e) || leaderless >= leaderlessMax) throw e;
                reply = null;
            }
            boolean refused = reply != null
                    && reply.getCanceled()
                    && client.stale(reply.getCancelReason())
                    && ++stale < STALE_MAX;
            if (reply == null || refused) { // server gone or credentials stale: resume from here
                close();
                LockSupport.parkNanos(PAUSE_NANOS);
                continue;
            }
            if (reply.getCanceled()) {
                ended = true;
                return reply;
            }
            leaderless = 0;
            stale = 0;
            if (reply.getCreated()) {
                if (next == 0) next = reply.getHeader().getRevision() + 1;
                continue;
            }
            int events = reply.getEventsCount();
            next = events > 0
                    ? reply.getEvents(events - 1).getKv().getModRevision() + 1
                    : Math.max(next, reply.getHeader().getRevision() + 1);
            return reply;
        }
        return null;
    }

    @Override
    public synchronized void close() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
