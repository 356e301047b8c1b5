package io.binnacle.etcdctl;

import io.binnacle.client.dns.ClientRecord;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.client.dns.SrvRecords;
import io.binnacle.client.dns.SrvResolver;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.ArrayList;
import java.util.List;

/** Discovers endpoints from a domain's SRV records, if a domain is given. */
final class Discovery {
    private Discovery() {}

    static List<String> endpoints(Invocation call) throws CommandFailure {
        return call.flags().string("discovery-srv").isEmpty()
                ? call.flags().strings("endpoints")
                : named(call, SrvResolver.ofSystem());
    }

    /** The endpoints from the records that are secure enough, or those from the flag if none qualify. */
    static List<String> named(Invocation call, SrvRecords records) throws CommandFailure {
        List<ClientRecord> found;
        try {
            found = ClientRecord.find(
                    records, call.flags().string("discovery-srv"), call.flags().string("discovery-srv-name"));
        } catch (LookupFailure unknown) {
            throw Exits.error(unknown.getMessage());
        }
        List<String> endpoints = new ArrayList<>();
        for (ClientRecord each : found) {
            if (each.scheme().equals("https") || call.flags().bool("insecure-discovery")) {
                endpoints.add(each.url());
            } else {
                call.err().line("ignoring discovered insecure endpoint \"" + each.url() + "\"");
            }
        }
        return endpoints.isEmpty() ? call.flags().strings("endpoints") : endpoints;
    }
}
