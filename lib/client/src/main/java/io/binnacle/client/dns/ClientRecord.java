package io.binnacle.client.dns;

import java.util.ArrayList;
import java.util.List;

/**
 * A member that takes clients, as its domain names it.
 *
 * @param scheme {@code https} or {@code http}, by the service that listed it
 */
public record ClientRecord(String scheme, SrvRecord record) {

    /** The URL, which has the dot at the end of the host's name, as etcd prints it. */
    public String url() {
        return scheme + "://" + record.target() + ":" + record.port();
    }

    /**
     * Those of both services of a domain, encrypted ones first.
     *
     * @param suffix of the services' names; empty for none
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
