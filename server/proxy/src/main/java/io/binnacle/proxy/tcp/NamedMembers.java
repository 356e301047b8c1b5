package io.binnacle.proxy.tcp;

import io.binnacle.client.TcpDialer;
import io.binnacle.client.dns.ClientRecord;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.client.dns.SrvRecords;
import io.binnacle.client.dns.SrvResolver;
import io.binnacle.command.FlagValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Discovers members from a domain's SRV records, keeping those acceptable to a proxy. */
public final class NamedMembers {

    private static final Logger LOG = LoggerFactory.getLogger(NamedMembers.class);
    private static final int DIAL_MILLIS_MAX = (int) TimeUnit.SECONDS.toMillis(5);

    private NamedMembers() {}

    /** The members that a proxy's discovery flags lead to; none without {@code --discovery-srv}. */
    public static List<ClientRecord> of(FlagValues flags) throws LookupFailure {
        String domain = flags.string("discovery-srv");
        if (domain.isEmpty()) return List.of();
        return find(
                SrvResolver.ofSystem(), domain, flags.string("discovery-srv-name"), flags.bool("insecure-discovery"));
    }

    /**
     * Looks up the members.
     *
     * @param suffix service name suffix; empty for none
     * @param insecure whether to also accept members that are not listed as secure or are unreachable
     * @throws LookupFailure if neither service name resolves
     */
    static List<ClientRecord> find(SrvRecords records, String domain, String suffix, boolean insecure)
            throws LookupFailure {
        List<ClientRecord> found = ClientRecord.find(records, domain, suffix);
        say("discovered cluster from SRV", domain, found);
        if (insecure) return found;
        say("validating discovered SRV endpoints", domain, found);
        List<ClientRecord> secure = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (ClientRecord each : found) {
            String failure = flaw(each);
            if (failure.isEmpty()) {
                secure.add(each);
            } else {
                failures.add(failure);
            }
        }
        if (failures.isEmpty()) {
            say("using validated discovered SRV endpoints", domain, secure);
        } else {
            LOG.atWarn()
                    .addKeyValue("srv-server", domain)
                    .addKeyValue("endpoints", urls(secure))
                    .addKeyValue("error", String.join(",", failures))
                    .log("failed to validate discovered endpoints");
        }
        return secure;
    }

    private static void say(String what, String domain, List<ClientRecord> members) {
        LOG.atInfo()
                .addKeyValue("srv-server", domain)
                .addKeyValue("endpoints", urls(members))
                .log(what);
    }

    private static List<String> urls(List<ClientRecord> members) {
        return members.stream().map(ClientRecord::url).toList();
    }

    /**
     * Applies etcd's security check: the member must be listed as https and accept a connection. Returns the error, or
     * an empty string if it passes.
     */
    private static String flaw(ClientRecord member) {
        if (!member.scheme().equals("https")) return "\"" + member.url() + "\" is insecure";
        try {
            TcpDialer.dial(member.record().host(), member.record().port(), DIAL_MILLIS_MAX)
                    .close();
            return "";
        } catch (IOException refused) {
            return "\"" + member.url() + "\" failed to dial (" + refused.getMessage() + ")";
        }
    }
}
