package io.binnacle.rpc.netty;

import io.binnacle.base.SharedBudget;
import java.util.List;

/**
 * What the clients of a server may hold. Servers that share a budget are limited together.
 *
 * @param connections open connections; further ones wait in the kernel, though listeners that accept at the same moment
 *     may each let one more in
 * @param closesIdle whether connections without a request are closed while that limit is reached
 * @param callBytes the heap that open HTTP/2 streams take; further ones are refused, except a few per connection
 * @param probes the beginnings of the paths that are served even beyond the limit on connections
 * @param peers whether the callers are other members, who have {@linkplain ServerMemory buffers of their own}
 */
public record ServerLimits(
        SharedBudget connections, boolean closesIdle, SharedBudget callBytes, List<String> probes, boolean peers) {
    /** Limits for clients. */
    public ServerLimits(SharedBudget connections, boolean closesIdle, SharedBudget callBytes, List<String> probes) {
        this(connections, closesIdle, callBytes, probes, false);
    }

    /** Limits for clients, with no exception for probes. */
    public ServerLimits(SharedBudget connections, boolean closesIdle, SharedBudget callBytes) {
        this(connections, closesIdle, callBytes, List.of());
    }

    public static ServerLimits none() {
        return new ServerLimits(new SharedBudget(Long.MAX_VALUE), false, new SharedBudget(Long.MAX_VALUE));
    }
}
