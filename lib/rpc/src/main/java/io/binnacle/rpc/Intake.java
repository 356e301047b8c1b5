package io.binnacle.rpc;

import io.binnacle.base.Allowance;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Paces the large requests of some methods. A request needs a <em>turn</em> before the transport reads it, and waits in
 * its client until then. Turns are given as long as the requests that are arriving and those that the service
 * {@linkplain #hold holds} leave room. The order is that of fair queueing: the order in which the requests would be
 * complete if all that wait were read at the same rate. So a small one passes large ones, but not for ever.
 * Thread-safe.
 */
public final class Intake {

    /** Smaller requests fit the memory that each stream has to itself. They never wait, and do not count. */
    public static final int PACED_BYTES_MIN = 2048;

    /** A request that takes longer to arrive stops keeping others out. It still counts against its connection. */
    private static final long TURN_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Allowance bytes;
    private volatile boolean anyWaits;

    // Guarded by this.
    private final NavigableSet<Turn> waiting = new TreeSet<>(
            Comparator.comparingLong((Turn turn) -> turn.dueBytes).thenComparingLong(turn -> turn.number));
    /** How much would have been read by now of a request that has always waited. */
    private long shareBytes;

    private long turns;

    /** The last request that gets its turn may exceed {@code bytesMax}, so that any legal one fits. */
    public Intake(long bytesMax) {
        this.bytes = new Allowance(bytesMax);
        bytes.onFreed(this::advance);
    }

    /** Whether a request that has arrived whole may be handled without a turn. */
    public boolean isOpen() {
        return !anyWaits && bytes.hasRoom();
    }

    /** Counts a request until {@link #release}. That must follow in a bounded time, whatever the client does. */
    public void hold(int requestBytes) {
        if (requestBytes >= PACED_BYTES_MIN) bytes.take(requestBytes);
    }

    public void release(int requestBytes) {
        if (requestBytes >= PACED_BYTES_MIN) bytes.give(requestBytes);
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

    /** One request's turn. Owned by the request's loop. */
    public final class Turn {
        private final Loop loop;
        private final int requestBytes;
        private final Runnable then;
        private long dueBytes;
        private long number; // 0 unless it has waited
        private boolean open; // it waits or counts
        private Loop.@Nullable Timer lapse;

        public Turn(Loop loop, int requestBytes, Runnable then) {
            this.loop = loop;
            this.requestBytes = requestBytes;
            this.then = then;
        }

        /** Whether the request may be read now. If not, {@code then} runs once it may, unless the turn has ended. */
        public boolean begin() {
            open = true;
            synchronized (Intake.this) {
                if (!isOpen()) {
                    dueBytes = shareBytes + requestBytes;
                    number = ++turns;
                    waiting.add(this);
                    anyWaits = true;
                    return false;
                }
                bytes.take(requestBytes);
            }
            lapse = loop.schedule(this::end, TURN_NANOS_MAX);
            return true;
        }

        private void given() {
            if (!open) return;
            lapse = loop.schedule(this::end, TURN_NANOS_MAX);
            then.run();
        }

        /** Call when the service has seen the request, or when its call has ended. Further calls do nothing. */
        public void end() {
            if (!open) return;
            open = false;
            if (lapse != null) lapse.cancel();
            synchronized (Intake.this) {
                if (!waiting.remove(this)) bytes.give(requestBytes);
                anyWaits = !waiting.isEmpty();
            }
        }
    }
}
