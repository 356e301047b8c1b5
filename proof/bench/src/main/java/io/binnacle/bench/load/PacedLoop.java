package io.binnacle.bench.load;

import io.binnacle.prove.process.Waiting;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * Sends requests at a fixed rate from a dedicated thread until closed. Latency is measured from when a request was due,
 * so a stall affects every request due during it. At most {@value #OUTSTANDING_MAX} requests are outstanding.
 */
public final class PacedLoop implements AutoCloseable {

    private static final int OUTSTANDING_MAX = 100_000;
    private static final long SETTLE_SECONDS_MAX = 120;
    private static final long RUN_SECONDS_MAX = 1_800;

    private final Connections connections;
    private final LongFunction<Request> requests;
    private final long intervalNanos;
    private final Semaphore room = new Semaphore(OUTSTANDING_MAX);
    private final Thread thread;
    private Phase phase = new Phase();
    private volatile boolean closed;

    /** Starts immediately, cycling through keys 0 to {@code keys - 1}. */
    public PacedLoop(int port, Request request, long keys, int perSecond) {
        this(Connections.paced(Collections.nCopies(4, port)), request, keys, perSecond);
    }

    /** Starts immediately, as one client that leaves out the members which are down. It repeats no failed request. */
    public static PacedLoop balanced(List<Integer> ports, Request request, long keys, int perSecond) {
        return new PacedLoop(Connections.balanced(ports), request, keys, perSecond);
    }

    /** Starts immediately, and sends these servers in turn the request for each number from 0 on. */
    public PacedLoop(List<Integer> ports, LongFunction<Request> requests, int perSecond) {
        this(Connections.paced(ports), requests, perSecond);
    }

    /** Starts immediately on these connections, which it closes, cycling through keys 0 to {@code keys - 1}. */
    public PacedLoop(Connections connections, Request request, long keys, int perSecond) {
        this(connections, number -> request.at(number % keys), perSecond);
    }

    private PacedLoop(Connections connections, LongFunction<Request> requests, int perSecond) {
        this.connections = connections;
        this.requests = requests;
        intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        thread = Thread.ofPlatform().name("pace").daemon().start(this::pace);
    }

    /** Connects now to the servers that were down, instead of after the back-off. */
    public void reconnect() {
        for (int number = 0; number < connections.count(); number++)
            connections.of(number).reconnect();
    }

    private void pace() {
        long startNanos = System.nanoTime();
        for (long number = 0; !closed && number * intervalNanos < TimeUnit.SECONDS.toNanos(RUN_SECONDS_MAX); number++) {
            // Anywhere in its interval. Otherwise the requests of two loops would meet either always or never.
            long offsetNanos = ThreadLocalRandom.current().nextLong(intervalNanos);
            long dueNanos = startNanos + number * intervalNanos + offsetNanos;
            for (long early; (early = dueNanos - System.nanoTime()) > 0 && !closed; ) LockSupport.parkNanos(early);
            room.acquireUninterruptibly(); // cannot hang: stopping a stalled server ends its calls
            Phase mine = current();
            Request request = requests.apply(number);
            connections.of(number).call(request.method(), request.message(), (status, _) -> {
                mine.ended(status, dueNanos);
                room.release();
            });
        }
    }

    private synchronized Phase current() {
        phase.begun();
        return phase;
    }

    private synchronized Phase swap() {
        Phase ended = phase;
        phase = new Phase();
        return ended;
    }

    /**
     * Ends the current phase, waits up to two minutes for its requests to complete, and returns their result. The next
     * phase starts immediately.
     */
    public LoadResult phase() throws InterruptedException {
        return swap().settled();
    }

    /** Runs phases of equal length from now on, none delayed by the open requests of another. */
    public List<LoadResult> phases(int count, long millis) throws InterruptedException {
        var _ = swap();
        List<Phase> ended = new ArrayList<>();
        while (ended.size() < count) {
            TimeUnit.MILLISECONDS.sleep(millis);
            ended.add(swap());
        }
        List<LoadResult> results = new ArrayList<>();
        for (Phase each : ended) results.add(each.settled());
        return results;
    }

    /** The requests that began between two calls of {@link #phase}. */
    private static final class Phase {
        private final LoadRecorder tally = new LoadRecorder();
        private long begun;
        private long ended;

        synchronized void begun() {
            begun++;
        }

        void ended(Status status, long dueNanos) {
            tally.ended(status, dueNanos);
            synchronized (this) {
                ended++;
                notifyAll();
            }
        }

        /** Call only after the phase's last request has started. */
        synchronized LoadResult settled() throws InterruptedException {
            long giveUpNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS_MAX);
            for (long left; ended < begun && (left = giveUpNanos - System.nanoTime()) > 0; ) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return tally.result(begun - ended);
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        Waiting.join(thread);
        connections.close();
    }
}
