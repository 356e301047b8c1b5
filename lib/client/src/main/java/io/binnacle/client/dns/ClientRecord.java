package io.binnacle.client.dns;

import java.util.ArrayList;
import java.util.List;

/**
 * A member's client endpoint, as published in its domain's SRV records.
 *
 * @param scheme {@code https} or {@code http}, depending on the service that listed it
 */
public record ClientRecord(String scheme, SrvRecord record) {

    /** The URL, including the host name's trailing dot, as etcd prints it. */
    public String url() {
        return scheme + "://" + record.target() + ":" + record.port();
    }

    /**
     * Looks up the records of a domain's two client services, TLS first.
     *
     * @param suffix the service name suffix; empty for none
     * @throws LookupFailure if neither service has records
     */
    public static List<ClientRecord> find(SrvRecords records, String domain, String suffix) throws LookupFailure {
        String ending = suffix.isEmpty() ? "" : "-" + suffix;
        List<ClientRecord> found = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (String scheme : new String[] {"https", "http"}) {
            try {
                for (SrvRecord record :
                        records.lookUp((scheme.equals("https") ? "etcd-client-ssl" : "etcd-client") + ending, domain)) {
                    found.add(new ClientRecord(scheme, record));
                }
            } catch (LookupFailure failure) {
                failures.add(failure.getMessage());
            }
        }
        if (failures.size() == 2) throw new LookupFailure("dns lookup errors: " + String.join(" and ", failures));
        return found;
    }
}
