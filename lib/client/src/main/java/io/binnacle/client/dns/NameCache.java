package io.binnacle.client.dns;

import java.security.Security;

/** The JVM's cache of host name lookups, which would hide a member's new address for up to 30 seconds. */
public final class NameCache {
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
}
