package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;

/**
 * Counts a client's pings against the rules: one that comes sooner than allowed after the one before is a strike, one
 * strike too many ends the connection. What the server sends forgives all. Owned by one loop.
 */
final class KeepAlive {

    private static final int STRIKES_MAX = 2;
    private static final long IDLE_MIN_NANOS = TimeUnit.HOURS.toNanos(2);
    private static final int FLOOD_STRIKES_MAX = 1000;
    private static final long FLOOD_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final long minNanos;
    private final long idleMinNanos;
    private final int strikesMax;
    private boolean forgiven;
    private boolean pinged;
    private long lastPingNanos;
    private int strikes;

    private KeepAlive(long minNanos, long idleMinNanos, int strikesMax) {
        this.minNanos = minNanos;
        this.idleMinNanos = idleMinNanos;
        this.strikesMax = strikesMax;
    }

    /**
     * The rules of gRPC: pings this far apart, two hours while no call is open; the third strike ends the connection.
     */
    static KeepAlive strict(long minNanos) {
        return new KeepAlive(minNanos, IDLE_MIN_NANOS, STRIKES_MAX);
    }

    /** Takes every client but one that floods: over TLS etcd counts no pings, and clients rely on it. */
    static KeepAlive patient() {
        return new KeepAlive(FLOOD_NANOS, FLOOD_NANOS, FLOOD_STRIKES_MAX);
    }

    /** Headers or data were sent. */
    void sent() {
        forgiven = true;
    }

    /** A ping has come; false if it is one too many. */
    boolean ping(long nowNanos, int openCalls) {
        long sinceLast = nowNanos - lastPingNanos;
        boolean first = !pinged;
        pinged = true;
        lastPingNanos = nowNanos;
        if (forgiven) {
            forgiven = false;
            strikes = 0;
            return true;
        }
        long min = openCalls == 0 ? idleMinNanos : minNanos;
        if (!first && sinceLast < min) {
            strikes++;
        } else if (min == FLOOD_NANOS) {
            strikes = 0; // a flood has no pauses
        }
        return strikes <= strikesMax;
    }
}
