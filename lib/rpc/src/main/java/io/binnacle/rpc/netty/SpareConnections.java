package io.binnacle.rpc.netty;

import io.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A few connections beyond a server's limit, on which only probes are served. A probe waits in the kernel behind all
 * other clients, so those must be accepted too, and turned away at their first request. Thread-safe.
 */
final class SpareConnections {

    /** At most this many are open, and as many are accepted between two sweeps, since handshakes are costly. */
    private static final int COUNT_MAX = 16;
    /** The server must have been full in this many sweeps. Until then, clients do better to wait. */
    private static final int FULL_SWEEPS_MIN = 5;

    private final ServerLimits limits;
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private long fullSweeps; // guarded by this
    private int accepted; // since the last sweep; guarded by this

    SpareConnections(ServerLimits limits) {
        this.limits = limits;
    }

    synchronized boolean hasRoom() {
        return fullSweeps >= FULL_SWEEPS_MIN && accepted < COUNT_MAX && channels.size() < COUNT_MAX;
    }

    /** Called for each new connection, before it counts against the limit. */
    synchronized void accepted(Channel channel) {
        if (limits.connections().hasRoom() || fullSweeps < FULL_SWEEPS_MIN) return;
        accepted++;
        channels.add(channel);
    }

    void closed(Channel channel) {
        channels.remove(channel);
    }

    /** Begins the next period, and returns the connections that stand in the way of new ones. */
    synchronized Set<Channel> sweep() {
        fullSweeps = limits.connections().hasRoom() ? 0 : fullSweeps + 1;
        accepted = 0;
        return channels.size() < COUNT_MAX ? Set.of() : Set.copyOf(channels);
    }

    /** Which targets a connection may ask for. It becomes an ordinary one as soon as there is room. */
    Predicate<CharSequence> mayAsk(Channel channel) {
        if (!channels.contains(channel)) return target -> true;
        return target -> {
            if (limits.connections().used() <= limits.connections().max()) channels.remove(channel);
            return !channels.contains(channel) || limits.probes().stream().anyMatch(target.toString()::startsWith);
        };
    }
}
