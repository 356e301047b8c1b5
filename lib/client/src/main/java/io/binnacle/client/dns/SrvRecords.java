package io.binnacle.client.dns;

import java.util.List;

/** Looks up the servers for a service. */
@FunctionalInterface
public interface SrvRecords {

    /**
     * Returns the servers for a TCP service in the order they should be tried; never empty.
     *
     * @param service the service name, without the underscore
     * @param domain the domain; a trailing dot makes it absolute and disables the search list
     */
    List<SrvRecord> lookUp(String service, String domain) throws LookupFailure;
}
