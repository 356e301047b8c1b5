package io.binnacle.bench.load;

import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a fixed number of requests in flight: each response triggers the next request. Keys are either sequential or
 * drawn uniformly from a seed. Works with one server only, since connections are opened on the first run.
 */
public final class ClosedLoop implements Load {

    private static final long SECONDS_MAX = 600;
    private static final long WEYL = 0x9E3779B97F4A7C15L;

    private final Connections connections;
    private final int streams;
    private final Request request;
    /** The number of keys to draw from; 0 for sequential keys from zero. */
    private final long keySpace;

    private final AtomicLong draws = new AtomicLong();

    private ClosedLoop(Connections connections, int streams, Request request, long keySpace) {
        this.connections = connections;
        this.streams = streams;
        this.request = request;
        this.keySpace = keySpace;
    }

    /** Keys drawn uniformly from 0 to {@code keySpace - 1}, the same in every run. */
    public static ClosedLoop random(int port, int connections, int streams, Request request, long keySpace) {
        return new ClosedLoop(Connections.to(port, connections), streams, request, keySpace);
    }

    /** The same over these connections, which it closes. */
    public static ClosedLoop random(Connections connections, int streams, Request request, long keySpace) {
        return new ClosedLoop(connections, streams, request, keySpace);
    }

    /** Keys 0, 1, 2 and so on. */
    public static ClosedLoop ascending(int port, int connections, int streams, Request request) {
        return new ClosedLoop(Connections.to(port, connections), streams, request, 0);
    }

    /** Sends the request for so many keys in ascending order, and fails unless each succeeds. */
    public static void sweep(MeasuredServer server, Request request, long keys)
            throws IOException, InterruptedException {
        try (ClosedLoop load = ascending(server.clientPort(), 10, 100, request)) {
            LoadResult result = load.run(server, keys);
            if (result.failed() > 0) {
                throw new IOException(result.failed() + " requests failed, " + result.firstFailure());
            }
        }
    }

    @Override
    public Method method() {
        return request.method();
    }

    @Override
    public LoadResult run(MeasuredServer server, long requests) throws InterruptedException {
        Run run = new Run(requests);
        long lanes = Math.min(requests, (long) connections.count() * streams);
        for (long lane = 0; lane < lanes; lane++) run.next(connections.of(lane));
        var _ = run.pending.await(SECONDS_MAX, TimeUnit.SECONDS);
        run.unsent.set(0); // active lanes stop after their next response
        return run.tally.result(run.pending.getCount());
    }

    private final class Run {
        private final AtomicLong unsent;
        private final CountDownLatch pending;
        private final LoadRecorder tally = new LoadRecorder();

        Run(long requests) {
            pending = new CountDownLatch(Math.toIntExact(requests));
            unsent = new AtomicLong(requests);
        }

        void next(Connection connection) {
            if (unsent.getAndDecrement() <= 0) return;
            long sinceNanos = System.nanoTime();
            connection.call(request.method(), request.message(draw()), (status, _) -> {
                tally.ended(status, sinceNanos);
                pending.countDown();
                next(connection);
            });
        }
    }

    private long draw() {
        long draw = draws.getAndIncrement();
        return keySpace == 0 ? draw : Long.remainderUnsigned(mix(draw), keySpace);
    }

    /** SplitMix64's output function: random keys that need no lock. */
    private static long mix(long number) {
        long z = (number + 1) * WEYL;
        z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }

    @Override
    public void close() {
        connections.close();
    }
}
