package io.binnacle.rpc;

import io.binnacle.base.Allowance;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Paces the {@linkplain Call#LARGE_BYTES large} requests of some methods. A request needs a <em>turn</em> before the
 * transport reads more than its beginning, and waits in its client until then. Turns are given as long as the requests
 * that are arriving and those that the service {@linkplain #hold holds} leave room. What a waiting request holds never
 * counts against that room, so waiting requests cannot block each other. Requests that arrive slowly have a lane of
 * their own, so that they keep no others out. A <em>modest</em> request, such as most objects of Kubernetes, passes a
 * full lane as long as modest ones hold little of it. Thread-safe.
 */
public final class Intake {

    /** A beginning of this length shows how fast a client sends. It fits the first window of HTTP/2. */
    public static final int SAMPLE_BYTES = 48_000;

    /** A request of up to this length is modest. It fits a frame of HTTP/2. */
    public static final int MODEST_BYTES = 16_000;
    /** Modest requests may overdraw a lane by this part of it, for which the heap has room to spare. */
    private static final int MODEST_PARTS = 8;

    /** A request that takes longer is slow. One of which nothing comes for as long loses its turn. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A beginning that takes less may only have met a busy server. */
    private static final long SAMPLE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);

    /** The part of the quick lane that the service holds. */
    private final AtomicLong heldBytes = new AtomicLong();

    private final Lane quick;
    private final Lane slow;
    /** For what requests without a turn {@linkplain Turn#tryKeep keep}. Nobody waits for it. */
    private final Allowance kept;

    /**
     * Slow requests get half as much again. In each lane the last turn may exceed the limit, so any request fits. What
     * the service holds beyond the quick lane's limit counts against the slow lane. Otherwise clients that have become
     * fast could pass through it faster than the service works.
     */
    public Intake(long bytesMax) {
        Allowance quickBytes = new Allowance(bytesMax);
        this.slow = new Lane(new Allowance(
                bytesMax / 2, () -> Math.min(heldBytes.get(), Math.max(0, quickBytes.used() - bytesMax))));
        quickBytes.onFreed(slow::advance); // first, since the quick lane's next turn may exceed the limit again
        this.quick = new Lane(quickBytes);
        this.kept = new Allowance(bytesMax);
    }

    /** Whether a request that has arrived whole may be handled without a turn. */
    public boolean isOpen() {
        return quick.isOpen();
    }

    /** Counts a large request until {@link #release}. That must follow in a bounded time, whatever the client does. */
    public void hold(int requestBytes) {
        heldBytes.addAndGet(requestBytes);
        quick.take(requestBytes);
    }

    public void release(int requestBytes) {
        heldBytes.addAndGet(-requestBytes);
        quick.give(requestBytes);
    }

    /**
     * A fair queue: turns are given in the order in which the requests would be complete if all that wait were read at
     * the same rate. So a small one passes large ones, but not for ever.
     */
    private final class Lane {
        final Allowance bytes;
        /** The part of {@link #bytes} that modest requests hold. */
        private final Allowance modest;

        private volatile boolean anyWaits;

        // Guarded by this.
        private final NavigableSet<Turn> waiting = new TreeSet<>(
                Comparator.comparingLong((Turn turn) -> turn.dueBytes).thenComparingLong(turn -> turn.number));
        /** How much would have been read by now of a request that has always waited. */
        private long shareBytes;

        private long turns;

        Lane(Allowance bytes) {
            this.bytes = bytes;
            bytes.onFreed(this::advance);
            modest = new Allowance(Math.ceilDiv(bytes.max(), MODEST_PARTS));
            modest.onFreed(this::advance);
        }

        void take(int requestBytes) {
            if (requestBytes <= MODEST_BYTES) modest.take(requestBytes);
            bytes.take(requestBytes);
        }

        void give(int requestBytes) {
            bytes.give(requestBytes);
            if (requestBytes <= MODEST_BYTES) modest.give(requestBytes);
            // The slow lane's room depends on both lanes, so its allowance cannot tell when there is some again.
            if (this == slow || !bytes.hasRoom()) slow.advance();
        }

        /** Slow requests that finish together overdraw the quick lane, which then gives no other turn. */
        boolean letsPass(Turn turn) {
            return turn.requestBytes <= MODEST_BYTES && modest.hasRoom();
        }

        boolean isOpen() {
            return !anyWaits && bytes.hasRoom();
        }

        /** Returns false if the turn has to wait. */
        synchronized boolean enter(Turn turn) {
            if (isOpen() || letsPass(turn)) {
                take(turn.requestBytes);
                return true;
            }
            turn.dueBytes = shareBytes + turn.requestBytes;
            turn.number = ++turns;
            waiting.add(turn);
            anyWaits = true;
            return false;
        }

        synchronized void leave(Turn turn) {
            if (!withdraw(turn)) give(turn.requestBytes);
        }

        /** Returns false if the turn does not wait, having been given. */
        synchronized boolean withdraw(Turn turn) {
            boolean waited = waiting.remove(turn);
            turn.number = 0;
            anyWaits = !waiting.isEmpty();
            return waited;
        }

        private synchronized void advance() {
            while (!waiting.isEmpty() && (bytes.hasRoom() || letsPass(waiting.getFirst()))) {
                Turn next = waiting.removeFirst();
                shareBytes += Math.ceilDiv(next.requestBytes, waiting.size() + 1);
                take(next.requestBytes);
                next.loop.execute(next::given);
            }
            anyWaits = !waiting.isEmpty();
        }
    }

    /** One request's turn. Owned by the request's loop. */
    public final class Turn {
        private final Loop loop;
        private final int requestBytes;
        private final boolean pausable;
        private final Runnable then;
        private final Runnable lapsed;
        private long beganNanos;
        private long heardNanos;
        private long gapNanosMax;
        private Lane lane = quick;
        private long dueBytes;
        private long number; // tells the waiting turns of a lane apart, from 1
        private long keptBytes;
        private boolean open; // it waits or counts
        private boolean hasLapsed;
        private boolean hasRetried;
        private Loop.@Nullable Timer look;

        /**
         * Create it when the request begins to arrive.
         *
         * @param pausable whether the transport can stop the request again once its turn has begun
         * @param then runs when a turn that had to wait is given
         * @param lapsed runs if the turn is taken back, because its client has stopped sending. It may begin again
         */
        public Turn(Loop loop, int requestBytes, boolean pausable, Runnable then, Runnable lapsed) {
            this.loop = loop;
            this.requestBytes = requestBytes;
            this.pausable = pausable;
            this.then = then;
            this.lapsed = lapsed;
            this.beganNanos = loop.nanoTime();
            this.heardNanos = beganNanos;
        }

        /** Call when more of the request has come. */
        public void progressed() {
            long now = loop.nanoTime();
            gapNanosMax = Math.max(gapNanosMax, now - heardNanos);
            heardNanos = now;
        }

        /**
         * Whether the request should {@link #changeLane}. Its longest pause does not count, since a fast client has
         * those too.
         *
         * @param arrivedBytes what has come since the request began, or since its turn was given after a wait
         */
        public boolean provesSlow(int arrivedBytes) {
            long nanos = loop.nanoTime() - beganNanos - gapNanosMax;
            double wholeNanos = (double) nanos * requestBytes / Math.max(1, arrivedBytes);
            return lane == quick && nanos > SAMPLE_NANOS_MIN && wholeNanos > SLOW_NANOS;
        }

        /** Ends the turn, if it had begun. The next one is in the lane for slow requests. */
        public void changeLane() {
            leave();
            lane = slow;
        }

        /** Whether the request may hold this much without a turn. If so, that counts until it has one. */
        public boolean tryKeep(long bytes) {
            if (bytes > keptBytes && !kept.tryTake(bytes - keptBytes)) return false;
            keptBytes = Math.max(keptBytes, bytes);
            return true;
        }

        /** Counts what a waiting request holds already, even beyond the limit. */
        public void keep(long bytes) {
            if (bytes > keptBytes) kept.take(bytes - keptBytes);
            if (bytes < keptBytes) kept.give(keptBytes - bytes);
            keptBytes = bytes;
        }

        /** Whether the request is modest, and need not wait behind any other. */
        public boolean mayPass() {
            return lane.letsPass(this);
        }

        /** Whether the request may be read now. If not, it waits. */
        public boolean begin() {
            open = true;
            if (lane.enter(this)) {
                run();
                return true;
            }
            if (lane == slow && pausable && !hasRetried) look = loop.schedule(this::retry, SLOW_NANOS);
            return false;
        }

        /** A request that only seemed slow gets one more try in the quick lane, when others can spare the room. */
        private void retry() {
            if (quick.bytes.used() > quick.bytes.max() / 4 || kept.used() > kept.max() / 2) {
                look = loop.schedule(this::retry, SLOW_NANOS);
            } else if (slow.withdraw(this)) {
                hasRetried = true;
                lane = quick;
                if (quick.enter(this)) given();
            }
        }

        /** Counts a request that arrives again after its turn has lapsed, and that cannot be made to wait. */
        public void resume() {
            open = true;
            lane = slow;
            slow.take(requestBytes);
            run();
        }

        /** Whether the request has its turn or waits for it. */
        public boolean isOpen() {
            return open;
        }

        private void given() {
            if (!open) return;
            beganNanos = loop.nanoTime();
            gapNanosMax = 0;
            run();
            then.run();
        }

        private void run() {
            keep(0);
            if (look != null) look.cancel();
            heardNanos = loop.nanoTime();
            look = loop.schedule(this::look, SLOW_NANOS);
        }

        private void look() {
            long silentNanos = loop.nanoTime() - heardNanos;
            if (silentNanos >= SLOW_NANOS) {
                leave();
                if (hasLapsed) lane = slow;
                hasLapsed = true;
                lapsed.run();
                return;
            }
            // A pausable request that is still here had no room to wait in. Others must then wait for it.
            if (lane == quick && silentNanos <= SLOW_NANOS / 2 && (!pausable || slow.isOpen())) {
                slow.take(requestBytes);
                quick.leave(this);
                lane = slow;
            }
            look = loop.schedule(this::look, SLOW_NANOS - silentNanos);
        }

        private void leave() {
            if (!open) return;
            open = false;
            if (look != null) look.cancel();
            lane.leave(this);
        }

        /** Call when the service has seen the request, or when its call has ended. Further calls do nothing. */
        public void end() {
            keep(0);
            leave();
        }
    }
}
