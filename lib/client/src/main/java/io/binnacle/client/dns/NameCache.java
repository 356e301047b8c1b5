package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.List;

/** The JVM's cache of host name lookups, which would hide a member's new address for up to 30 seconds. */
public final class NameCache {
    private static volatile boolean postponed;

    private NameCache() {}

    /**
     * Stops the whole JVM from caching lookups. Call it before the first one, when the JVM reads these settings. A
     * lifetime configured for successful lookups is kept; the one for failed lookups is not, since every JDK sets it.
     */
    public static void disable() {
        if (Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "0");
        }
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /**
     * Leaves {@link #disable}, which takes a tenth of a short command's time, until {@link #lookUp} gets a name rather
     * than an address. For programs that look up names in no other way.
     */
    public static void disableWhenNeeded() {
        postponed = true;
    }

    /**
     * The addresses of a host, given by name or by address. A virtual thread waits for a shared lookup, so that a slow
     * name server does not hold up the other threads of its carrier.
     */
    public static InetAddress[] lookUp(String host) throws UnknownHostException {
        if (IpLiterals.parseOrNull(host) != null) return InetAddress.getAllByName(host);
        if (postponed) {
            disable();
            postponed = false;
        }
        if (!Thread.currentThread().isVirtual()) return InetAddress.getAllByName(host);
        List<InetAddress> found = Lookups.ADDRESSES.find(host).join().values();
        if (found.isEmpty()) throw new UnknownHostException(host);
        return found.toArray(new InetAddress[0]);
    }
}
