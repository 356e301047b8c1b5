package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * One lease. Its id and time to live never change; the expiry and the attached keys do.
 *
 * <p>The apply agent attaches, detaches and ends it; any thread may read and {@link Leases#renew renew} it.
 */
public final class Lease {

    /** The expiry of every lease on a member that is not the leader and therefore does not expire leases. */
    static final long NEVER = Long.MAX_VALUE;

    private final long id;
    private final long ttlSeconds;
    /** An entry by which it was granted. An earlier lease may have had its id. */
    private final long knownAtIndex;

    private volatile Set<Bytes> keys = FewKeys.NONE;
    /** The remaining TTL at the last checkpoint; 0 means the full TTL. */
    private volatile long checkpointedSeconds;

    private volatile long expiryNanos = NEVER;
    /** When the leader next checks for expiry. Apply agent only; fixed while the lease is queued by it. */
    private long dueNanos;
    // guarded by this; null if empty, since there may be many leases
    private @Nullable Set<Runnable> endListeners;
    private boolean ended; // guarded by this
    private boolean renewed; // under this leader; guarded by this

    /**
     * Whether this leader has seen it expired. That is final for its term, whatever time a later caller has read from
     * the clock, because a revocation may be on its way. Guarded by this.
     */
    private boolean expired;

    Lease(long id, long ttlSeconds, long checkpointedSeconds, long knownAtIndex) {
        this.knownAtIndex = knownAtIndex;
        this.id = id;
        this.ttlSeconds = ttlSeconds;
        this.checkpointedSeconds = checkpointedSeconds;
    }

    /** The lease id; never 0. */
    public long id() {
        return id;
    }

    public long ttlSeconds() {
        return ttlSeconds;
    }

    /** The remaining TTL in seconds at the last checkpoint; 0 if there was no checkpoint. */
    public long checkpointedSeconds() {
        return checkpointedSeconds;
    }

    /** The keys attached to it, sorted. The set may or may not show later changes. */
    public Set<Bytes> keys() {
        return keys;
    }

    /** Whether it has ever outgrown {@link FewKeys}. */
    boolean hasSkipList() {
        return !(keys instanceof FewKeys);
    }

    void attach(Bytes key) {
        if (keys instanceof FewKeys few) {
            FewKeys more = few.with(key);
            keys = more.size() <= FewKeys.SIZE_MAX ? more : new ConcurrentSkipListSet<>(more);
        } else {
            keys.add(key);
        }
    }

    void detach(Bytes key) {
        if (keys instanceof FewKeys few) {
            keys = few.without(key);
        } else {
            keys.remove(key);
        }
    }

    /** When it expires, on the monotonic clock; {@link Long#MAX_VALUE} on a member that is not the leader. */
    public long expiryNanos() {
        return expiryNanos;
    }

    /** The time remaining until expiry at the given instant; negative once expired. */
    public long remainingNanos(long nowNanos) {
        return expiryNanos == NEVER ? NEVER : expiryNanos - nowNanos;
    }

    /**
     * Calls the listener once when this expired lease ends, or when this member stops managing leases, which
     * {@link Leases#renew} then reports. If either has happened already, it is called at once on this thread.
     *
     * @return an action that unregisters the listener, to run if the caller stops waiting early
     */
    public Runnable whenEnded(Runnable listener) {
        synchronized (this) {
            if (expired && !ended) {
                if (endListeners == null) endListeners = new LinkedHashSet<>();
                endListeners.add(listener);
                return () -> forget(listener);
            }
        }
        listener.run();
        return () -> {};
    }

    private synchronized void forget(Runnable listener) {
        if (endListeners == null) return;
        endListeners.remove(listener);
        if (endListeners.isEmpty()) endListeners = null;
    }

    synchronized int endListeners() {
        return endListeners == null ? 0 : endListeners.size();
    }

    long dueNanos() {
        return dueNanos;
    }

    void dueAt(long dueNanos) {
        this.dueNanos = dueNanos;
    }

    /** Starts its clock under this leader. */
    synchronized void start(long untilNanos) {
        renewed = false;
        expired = false;
        expiryNanos = untilNanos;
    }

    /** Whether it has expired under this leader. From then on, no renewal succeeds. */
    synchronized boolean expire(long nowNanos) {
        expired |= expiryNanos <= nowNanos;
        return expired;
    }

    /**
     * Moves its expiry, and returns whether it did. It does not if it has expired, or if its clock is stopped, since a
     * hand-over may have passed on the earlier time.
     */
    synchronized boolean renew(long nowNanos, long untilNanos) {
        if (expiryNanos == NEVER || expire(nowNanos)) return false;
        // Of two renewals, the one that has read the clock first may come second.
        if (!renewed || untilNanos > expiryNanos) expiryNanos = untilNanos;
        renewed = true;
        return true;
    }

    /** Stops its clock, and returns when it would have expired. */
    synchronized long suspend() {
        long before = expiryNanos;
        renewed = false;
        expired = false;
        expiryNanos = NEVER;
        return before;
    }

    /** Lets it expire sooner, unless it was granted after this entry or has been renewed. Returns whether it did. */
    synchronized boolean shorten(long untilNanos, long index) {
        if (renewed || knownAtIndex > index || untilNanos >= expiryNanos) return false;
        expiryNanos = untilNanos;
        return true;
    }

    void checkpointedSeconds(long seconds) {
        checkpointedSeconds = seconds;
    }

    void end() {
        synchronized (this) {
            ended = true;
        }
        release();
    }

    /** Notifies and removes the listeners waiting for the lease to end. */
    void release() {
        Set<Runnable> waiting;
        synchronized (this) {
            waiting = endListeners;
            endListeners = null;
        }
        if (waiting != null) waiting.forEach(Runnable::run);
    }
}
