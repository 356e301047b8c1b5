package io.binnacle.proxy.tcp;

import io.binnacle.client.TcpDialer;
import io.binnacle.client.dns.ClientRecord;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.client.dns.SrvRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Members that SRV records of a domain name, as far as a proxy takes them. */
public final class NamedMembers {

    private static final Logger LOG = LoggerFactory.getLogger(NamedMembers.class);
    private static final int DIAL_MILLIS_MAX = (int) TimeUnit.SECONDS.toMillis(5);

    private NamedMembers() {}

    /**
     * Asks for them.
     *
     * @param suffix of the services' names; empty for none
     * @param insecure whether those are taken that are not named as secure, or do not answer
     * @throws LookupFailure if neither name is known
     */
    public static List<ClientRecord> find(SrvRecords records, String domain, String suffix, boolean insecure)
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

    /** Why it is not secure, as etcd judges it: it must be named so and take a connection. Empty where it is. */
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
