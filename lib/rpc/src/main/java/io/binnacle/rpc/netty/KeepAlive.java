package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;

/**
 * Enforces the client ping policy. A ping that follows the previous one too soon is a strike, and too many strikes
 * close the connection. Strikes are reset when the server sends something. Owned by one loop.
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
     * The gRPC policy: pings must be at least this far apart, or two hours apart while no call is open. The third
     * strike closes the connection.
     */
    static KeepAlive strict(long minNanos) {
        return new KeepAlive(minNanos, IDLE_MIN_NANOS, STRIKES_MAX);
    }

    /** A policy that rejects only ping floods. etcd does not count pings over TLS, and clients rely on that. */
    static KeepAlive patient() {
        return new KeepAlive(FLOOD_NANOS, FLOOD_NANOS, FLOOD_STRIKES_MAX);
    }

    /** Headers or data were sent. */
    void sent() {
        forgiven = true;
    }

    /** Records a ping; returns false if the client has exceeded the limit. */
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
            strikes = 0; // a pause means this is not a flood
        }
        return strikes <= strikesMax;
    }
}
