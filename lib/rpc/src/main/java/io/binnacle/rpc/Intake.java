package io.binnacle.rpc;

import io.binnacle.base.Allowance;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Paces the {@linkplain Call#LARGE_BYTES large} requests of some methods. A request needs a <em>turn</em> before the transport reads more than its
 * beginning, and waits in its client until then. Turns are given as long as the requests that are arriving and those
 * that the service {@linkplain #hold holds} leave room. Requests that arrive slowly have a lane of their own, so that
 * they keep no others out. Thread-safe.
 */
public final class Intake {

    /** A beginning of this length shows how fast a client sends. It fits the first window of HTTP/2. */
    public static final int SAMPLE_BYTES = 48_000;

    /** A request that takes longer is slow. One of which nothing comes for as long loses its turn. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A beginning that takes less may only have met a busy server. */
    private static final long SAMPLE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);

    private final Lane quick;
    private final Lane slow;

    /** Slow requests get half as much again. In each lane the last turn may exceed the limit, so any request fits. */
    public Intake(long bytesMax) {
        this.quick = new Lane(bytesMax);
        this.slow = new Lane(bytesMax / 2);
    }

    /** Whether a request that has arrived whole may be handled without a turn. */
    public boolean isOpen() {
        return quick.isOpen();
    }

    /** Counts a large request until {@link #release}. That must follow in a bounded time, whatever the client does. */
    public void hold(int requestBytes) {
        quick.bytes.take(requestBytes);
    }

    public void release(int requestBytes) {
        quick.bytes.give(requestBytes);
    }

    /**
     * A fair queue: turns are given in the order in which the requests would be complete if all that wait were read at
     * the same rate. So a small one passes large ones, but not for ever.
     */
    private static final class Lane {
        final Allowance bytes;
        private volatile boolean anyWaits;

        // Guarded by this.
        private final NavigableSet<Turn> waiting = new TreeSet<>(
                Comparator.comparingLong((Turn turn) -> turn.dueBytes).thenComparingLong(turn -> turn.number));
        /** How much would have been read by now of a request that has always waited. */
        private long shareBytes;

        private long turns;

        Lane(long bytesMax) {
            bytes = new Allowance(bytesMax);
            bytes.onFreed(this::advance);
        }

        boolean isOpen() {
            return !anyWaits && bytes.hasRoom();
        }

        /** Returns false if the turn has to wait. */
        synchronized boolean enter(Turn turn) {
            if (isOpen()) {
                bytes.take(turn.requestBytes);
                return true;
            }
            turn.dueBytes = shareBytes + turn.requestBytes;
            turn.number = ++turns;
            waiting.add(turn);
            anyWaits = true;
            return false;
        }

        synchronized void leave(Turn turn) {
            if (!waiting.remove(turn)) bytes.give(turn.requestBytes);
            turn.number = 0;
            anyWaits = !waiting.isEmpty();
        }

        private synchronized void advance() {
            while (!waiting.isEmpty() && bytes.hasRoom()) {
                Turn next = waiting.removeFirst();
                shareBytes += Math.ceilDiv(next.requestBytes, waiting.size() + 1);
                bytes.take(next.requestBytes);
                next.loop.execute(next::given);
            }
            anyWaits = !waiting.isEmpty();
        }
    }

    /** One request's turn. Owned by the request's loop. */
    public final class Turn {
        private final Loop loop;
        private final int requestBytes;
        private final Runnable then;
        private final Runnable lapsed;
        private long beganNanos;
        private Lane lane = quick;
        private long dueBytes;
        private long number; // tells the waiting turns of a lane apart, from 1
        private boolean begun;
        private boolean open; // it waits or counts
        private boolean progressed;
        private Loop.@Nullable Timer look;

        /**
         * Create it when the request begins to arrive.
         *
         * @param then runs when a turn that had to wait is given
         * @param lapsed runs if the turn is taken back, because its client has stopped sending
         */
        public Turn(Loop loop, int requestBytes, Runnable then, Runnable lapsed) {
            this.loop = loop;
            this.requestBytes = requestBytes;
            this.then = then;
            this.lapsed = lapsed;
            this.beganNanos = loop.nanoTime();
        }

        /**
         * Tells how much has come since the request began, or since its turn was given after a wait.
         *
         * @return whether that has just shown it to be slow. A turn that had begun has then ended, and may begin again
         */
        public boolean provesSlow(int arrivedBytes) {
            long nanos = loop.nanoTime() - beganNanos;
            double wholeNanos = (double) nanos * requestBytes / Math.max(1, arrivedBytes);
            if (lane == slow || nanos <= SAMPLE_NANOS_MIN || wholeNanos <= SLOW_NANOS) return false;
            end();
            lane = slow;
            return true;
        }

        /** Whether the request may be read now. If not, it waits. */
        public boolean begin() {
            begun = true;
            open = true;
            if (!lane.enter(this)) return false;
            look = loop.schedule(this::look, SLOW_NANOS);
            return true;
        }

        /** Whether {@link #begin} was ever called. */
        public boolean hasBegun() {
            return begun;
        }

        /** Call when the request is read again, after the server has made it wait. */
        public void restartClock() {
            beganNanos = loop.nanoTime();
        }

        private void given() {
            if (!open) return;
            restartClock();
            look = loop.schedule(this::look, SLOW_NANOS);
            then.run();
        }

        /** Call when more of the request has come. */
        public void progressed() {
            progressed = true;
        }

        private void look() {
            if (!progressed) {
                end();
                lapsed.run();
                return;
            }
            progressed = false;
            slow.bytes.take(requestBytes);
            lane.leave(this);
            lane = slow;
            look = loop.schedule(this::look, SLOW_NANOS);
        }

        /** Call when the service has seen the request, or when its call has ended. Further calls do nothing. */
        public void end() {
            if (!open) return;
            open = false;
            if (look != null) look.cancel();
            lane.leave(this);
        }
    }
}
