package io.binnacle.rpc.netty;

import io.binnacle.base.Allowance;

/**
 * What the clients of a server may hold. Servers that share an allowance are limited together.
 *
 * @param connections open connections; further ones wait in the kernel, though listeners that accept at the same moment
 *     may each let one more in
 * @param closesIdle whether connections without a request are closed while that limit is reached
 * @param callBytes the heap that open HTTP/2 streams take; further ones are refused, except a few per connection
 */
public record ServerLimits(Allowance connections, boolean closesIdle, Allowance callBytes) {

    public static ServerLimits none() {
        return new ServerLimits(new Allowance(Long.MAX_VALUE), false, new Allowance(Long.MAX_VALUE));
    }
}
