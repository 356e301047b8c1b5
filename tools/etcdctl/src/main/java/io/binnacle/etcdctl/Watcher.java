package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One watch on a stream of its own, which goes on where it was when the connection breaks. One thread reads; another
 * may ask for progress.
 */
final class Watcher implements AutoCloseable {
    private static final long PAUSE_NANOS = 100_000_000;
    /** How often in a row a watch may be refused for its token, which is new each time. */
    private static final int STALE_MAX = 5;

    private final Client client;
    private final WatchCreateRequest request;
    private Client.@Nullable Stream<WatchRequest, WatchResponse> stream;
    /** The first revision that has not been seen yet; 0 where that is "now". */
    private long next;
    /** After how many refusals in a row for want of a leader it ends. */
    private final int leaderlessMax;

    private int leaderless;
    private int stale;
    /** What follows a refusal of the watch: the end. */
    private boolean ended;

    private Watcher(Client client, WatchCreateRequest request, int leaderlessMax) {
        this.client = client;
        this.request = request;
        this.next = request.getStartRevision();
        this.leaderlessMax = leaderlessMax;
    }

    /** One that waits where there is no leader. */
    static Watcher patient(Client client, WatchCreateRequest request) {
        return new Watcher(client, request, Integer.MAX_VALUE);
    }

    /** One that fails where no endpoint has a leader, so that its user can look elsewhere. */
    static Watcher impatient(Client client, WatchCreateRequest request) {
        int endpoints = client.endpoints();
        // not all may be connected in the first round
        return new Watcher(client, request, endpoints == 1 ? 1 : 2 * endpoints);
    }

    /** Opens the stream and asks for the watch, without waiting. */
    synchronized void open() throws RpcFailure, InterruptedException {
        if (stream == null) {
            stream = client.stream(Rpc.watch(), true, Client.FOREVER, Client.FOREVER);
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(request.toBuilder().setStartRevision(next))
                    .build());
        }
    }

    /** Asks the server to say how far it is. */
    synchronized void askProgress() throws InterruptedException {
        if (stream != null) {
            stream.send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
    }

    private synchronized Client.Stream<WatchRequest, WatchResponse> stream() throws RpcFailure, InterruptedException {
        open();
        Client.Stream<WatchRequest, WatchResponse> now = stream;
        if (now == null) throw new IllegalStateException("open gives a stream");
        return now;
    }

    /** The next reply that somebody wants to know of; null at the end, which follows a cancellation. */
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
            if (reply == null || refused) { // the server went away, or knows the caller no more: go on where this was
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
