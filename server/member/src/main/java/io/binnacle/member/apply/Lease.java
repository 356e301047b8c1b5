package io.binnacle.member.apply;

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

    /** The expiry of a lease that this member does not let expire, not being the leader. */
    static final long NEVER = Long.MAX_VALUE;

    private final long id;
    private final long ttlSeconds;
    private final ConcurrentSkipListSet<Bytes> keys = new ConcurrentSkipListSet<>();
    /** Left of the time to live at the last checkpoint; 0 means all of it. */
    private volatile long checkpointedSeconds;

    private volatile long expiryNanos = NEVER;
    // guarded by keys; null while there are none, since there may be many leases
    private @Nullable Set<Runnable> endListeners;
    private boolean ended; // guarded by keys

    Lease(long id, long ttlSeconds, long checkpointedSeconds) {
        this.id = id;
        this.ttlSeconds = ttlSeconds;
        this.checkpointedSeconds = checkpointedSeconds;
    }

    /** Its id; any number but 0. */
    public long id() {
        return id;
    }

    /** The time to live in seconds that it was granted. */
    public long ttlSeconds() {
        return ttlSeconds;
    }

    /** Left of the time to live, in seconds, at the last checkpoint; 0 if there was none. */
    public long checkpointedSeconds() {
        return checkpointedSeconds;
    }

    /** The keys attached to it, sorted: a live view that may change while it is read. */
    public Set<Bytes> keys() {
        return keys;
    }

    /** When it expires, on the monotonic clock; {@link Long#MAX_VALUE} on a member that is not the leader. */
    public long expiryNanos() {
        return expiryNanos;
    }

    /** Left until the expiry at a given moment, negative after it. */
    public long remainingNanos(long nowNanos) {
        return expiryNanos == NEVER ? NEVER : expiryNanos - nowNanos;
    }

    /**
     * Calls back once when the lease has ended, at once, on this thread, if it has; or when this member no longer
     * decides about leases: then {@link Leases#renew} says so.
     *
     * @return takes the listener back: to be run by who stops waiting before
     */
    public Runnable whenEnded(Runnable listener) {
        synchronized (keys) {
            if (!ended) {
                if (endListeners == null) endListeners = new LinkedHashSet<>();
                endListeners.add(listener);
                return () -> forget(listener);
            }
        }
        listener.run();
        return () -> {};
    }

    private void forget(Runnable listener) {
        synchronized (keys) {
            if (endListeners == null) return;
            endListeners.remove(listener);
            if (endListeners.isEmpty()) endListeners = null;
        }
    }

    /** How many wait for its end. */
    int endListeners() {
        synchronized (keys) {
            return endListeners == null ? 0 : endListeners.size();
        }
    }

    void expiryNanos(long expiryNanos) {
        this.expiryNanos = expiryNanos;
    }

    void checkpointedSeconds(long seconds) {
        checkpointedSeconds = seconds;
    }

    void end() {
        synchronized (keys) {
            ended = true;
        }
        release();
    }

    /** Lets those go who wait for the end here. */
    void release() {
        Set<Runnable> waiting;
        synchronized (keys) {
            waiting = endListeners;
            endListeners = null;
        }
        if (waiting != null) waiting.forEach(Runnable::run);
    }
}
