package io.binnacle.client.dns;

import java.util.List;

/** Knows where the servers of services are. */
@FunctionalInterface
public interface SrvRecords {

    /**
     * The servers of a service over TCP, in the order in which they are to be asked; at least one.
     *
     * @param service without the underscore
     * @param domain with a dot at its end where it is meant as it is, and no search list is to be used
     */
    List<SrvRecord> lookUp(String service, String domain) throws LookupFailure;
}
