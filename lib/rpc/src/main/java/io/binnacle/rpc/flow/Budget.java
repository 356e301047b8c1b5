package io.binnacle.rpc.flow;

import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that connections compete for. A message gets its {@link Permit} in one of two ways:
 *
 * <ol>
 *   <li><em>In turn</em>, from the common part. Connections take turns, and each serves its own messages in order. One
 *       that holds more than is left passes its turn, so none takes much more than half.
 *   <li><em>At once</em>, from the reserve, if that keeps room for several more of its size, beyond what its connection
 *       has of it. So each crowd leaves room for smaller messages, and no size is special.
 * </ol>
 *
 * Those who pass take nothing of the common part, so they cannot starve the queue. Thread-safe.
 */
public final class Budget {

    /** The reserve is this part of the whole. */
    private static final int RESERVE_PARTS = 4;
    /** A message fits the reserve if this many of its size do. */
    static final int HEADROOM = 8;

    private final long commonBytesMax;
    private final long reserveBytesMax;

    // Guarded by this.
    private final SequencedSet<Share> queue = new LinkedHashSet<>();
    private final Map<Object, Share> shares = new HashMap<>();
    private long commonBytes;
    private long reserveBytes;
    private long waivedBytes;
    /** Whether it is the turn of a connection that holds nothing, so that all others must wait for it. */
    private boolean blocked;

    private volatile long excessBytes;

    public Budget(long bytesMax) {
        Check.that(bytesMax > 0, "a budget must be positive");
        this.reserveBytesMax = bytesMax / RESERVE_PARTS;
        this.commonBytesMax = bytesMax - reserveBytesMax;
    }

    /** An empty permit. Those with equal keys have one share, until all are {@linkplain Permit#close closed}. */
    public synchronized Permit permit(Object key) {
        Share share = shares.computeIfAbsent(key, unused -> new Share());
        share.permits++;
        return new Permit(share, key);
    }

    /** What all permits hold. They may {@linkplain Permit#add grow} beyond the budget. */
    public synchronized long usedBytes() {
        return commonBytes + reserveBytes;
    }

    /** By how much they have. Read without the lock, since every message that grows asks. */
    long excessBytes() {
        return excessBytes;
    }

    /** The least that a waiting connection holds, or {@link Long#MAX_VALUE} if none waits. */
    synchronized long poorestBytes() {
        long least = Long.MAX_VALUE;
        for (Share each : queue) least = Math.min(least, each.bytes());
        return least;
    }

    /** Sets how many of the permitted bytes keep nobody waiting, from the next {@link #retry} on. */
    synchronized void waive(long bytes) {
        waivedBytes = bytes;
    }

    /** Offers the reserve again to those who found it full. This visits each of them, so call it seldom. */
    public void retry() {
        List<Runnable> granted = new ArrayList<>(0);
        synchronized (this) {
            for (Share share : List.copyOf(queue)) {
                for (Permit each : List.copyOf(share.waiting)) {
                    if (each.fitsReserve(each.wantedBytes)) granted.add(each.grant(true));
                }
            }
            granted.addAll(advance());
        }
        granted.forEach(Runnable::run);
    }

    /** Grants what fits, in turn. The caller tells the owners once it has left the lock. */
    private List<Runnable> advance() {
        blocked = false;
        List<Runnable> granted = new ArrayList<>(0);
        for (Share next = nextInTurn(); next != null; next = nextInTurn()) {
            granted.add(next.waiting.getFirst().grant(false));
            if (!next.waiting.isEmpty()) queue.addLast(next);
        }
        return granted;
    }

    private @Nullable Share nextInTurn() {
        for (Share each : queue) {
            if (each.fits(each.waiting.getFirst().wantedBytes)) return each;
            blocked = each.commonBytes == 0;
            if (blocked) break;
        }
        return null;
    }

    /** One connection's part of the budget. */
    final class Share {
        // Guarded by the budget.
        private final SequencedSet<Permit> waiting = new LinkedHashSet<>(0);
        private long commonBytes;
        private long reserveBytes;
        private int permits; // those with a key
        private boolean closed;

        long bytes() {
            synchronized (Budget.this) {
                return commonBytes + reserveBytes;
            }
        }

        /** A message of any size fits once most of the common part is free. */
        private boolean fits(long bytes) {
            return commonBytes + Math.min(bytes, commonBytesMax - reserveBytesMax)
                    <= commonBytesMax + waivedBytes - Budget.this.commonBytes;
        }

        private void book(long moreCommon, long moreReserve) {
            commonBytes += moreCommon;
            reserveBytes += moreReserve;
            Budget.this.commonBytes += moreCommon;
            Budget.this.reserveBytes += moreReserve;
            long excess = Math.max(0, usedBytes() - commonBytesMax - reserveBytesMax);
            if (excess != excessBytes) excessBytes = excess;
            Check.that(
                    0 <= commonBytes && commonBytes <= Budget.this.commonBytes,
                    "a share holds more than all, or less than nothing");
            Check.that(0 <= reserveBytes && Budget.this.reserveBytes <= reserveBytesMax, "the reserve is overdrawn");
        }

        /** Gives back all that its permits hold or want. They do nothing from then on. */
        void close() {
            List<Runnable> granted;
            synchronized (Budget.this) {
                closed = true;
                while (!waiting.isEmpty()) waiting.getFirst().leaveQueue();
                book(-commonBytes, -reserveBytes);
                granted = advance();
            }
            granted.forEach(Runnable::run);
        }

        /** The bytes of one call. It starts empty. */
        Permit permit() {
            return new Permit(this, this);
        }
    }

    /** The bytes that one call may hold. */
    public final class Permit {
        private final Share share;
        private final Object key;
        // Guarded by the budget.
        private long bytes;
        private long reserveBytes;
        private long wantedBytes;
        private @Nullable Runnable granted; // null unless it waits

        private Permit(Share share, Object key) {
            this.share = share;
            this.key = key;
        }

        /**
         * Adds so many bytes, now or later.
         *
         * @param then runs if it returns false, once the bytes have been added. It may run on any thread
         */
        public boolean acquire(long more, Runnable then) {
            synchronized (Budget.this) {
                Check.that(more > 0 && granted == null, "a permit asks for one positive amount at a time");
                if (share.closed) return true;
                boolean inTurn = !blocked && share.waiting.isEmpty() && share.fits(more);
                if (inTurn || fitsReserve(more)) {
                    book(more, inTurn ? 0 : more);
                    return true;
                }
                granted = then;
                wantedBytes = more;
                share.waiting.add(this);
                queue.add(share);
                blocked |= share.commonBytes == 0;
                return false;
            }
        }

        /** A call with a backlog counts as one message of that size. */
        private boolean fitsReserve(long more) {
            return share.reserveBytes + HEADROOM * (bytes + more) <= reserveBytesMax - Budget.this.reserveBytes;
        }

        private Runnable grant(boolean fromReserve) {
            Runnable then = Check.present(granted);
            book(wantedBytes, fromReserve ? wantedBytes : 0);
            leaveQueue();
            return then;
        }

        private void leaveQueue() {
            wantedBytes = 0;
            granted = null;
            share.waiting.remove(this);
            if (share.waiting.isEmpty()) queue.remove(share);
        }

        private void book(long more, long moreReserve) {
            bytes += more;
            Check.that(bytes >= 0, "a permit has given back more than it held");
            long reserved = Math.min(bytes, reserveBytes + moreReserve);
            share.book(more - (reserved - reserveBytes), reserved - reserveBytes);
            reserveBytes = reserved;
        }

        /** Gives back a negative amount. A positive one is in use already, and is added whether it fits or not. */
        public void add(long more) {
            List<Runnable> others;
            synchronized (Budget.this) {
                if (share.closed) return;
                book(more, 0);
                if (more > 0) return;
                others = advance();
            }
            others.forEach(Runnable::run);
        }

        /** Stops waiting, and gives back all but so many of its bytes. A grant that is on its way is void. */
        void withdraw(long keptBytes) {
            List<Runnable> others;
            synchronized (Budget.this) {
                if (share.closed) return;
                if (granted != null) leaveQueue();
                book(keptBytes - bytes, 0);
                others = advance();
            }
            others.forEach(Runnable::run);
        }

        /** Withdraws a permit that was made for a key. Call once. */
        public void close() {
            withdraw(0);
            synchronized (Budget.this) {
                if (--share.permits == 0) shares.remove(key);
            }
        }
    }
}
