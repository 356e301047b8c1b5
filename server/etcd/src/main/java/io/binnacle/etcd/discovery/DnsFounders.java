package io.binnacle.etcd.discovery;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.client.dns.SrvRecord;
import io.binnacle.client.dns.SrvRecords;
import io.binnacle.member.replication.startup.StartError;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Discovers a cluster's initial members from SRV records, listing TLS members before plaintext ones.
 *
 * @param name this member's name, assigned to its own record
 * @param domain the domain to query
 * @param advertised this member's peer URLs, which identify its own record
 */
record DnsFounders(String name, String domain, List<String> advertised, SrvRecords records) {

    private static final Logger LOG = LoggerFactory.getLogger(DnsFounders.class);

    /** The lookup result for one service: the members found, or the reason for failure. */
    private record Answer(List<String> founders, String failure) {}

    /**
     * Looks up both services.
     *
     * @param suffix service name suffix; empty for none
     * @return {@code name=url} for each initial member
     * @throws StartError with etcd's message if neither service has usable records
     */
    List<String> find(String suffix) throws StartError {
        String ending = suffix.isEmpty() ? "" : "-" + suffix;
        Answer encrypted = ask("https", "etcd-server-ssl" + ending);
        say(
                "get cluster for etcd-server-ssl SRV",
                "https",
                "etcd-server-ssl" + ending,
                encrypted.founders(),
                encrypted);
        Answer plain = ask("http", "etcd-server" + ending);
        List<String> all = Stream.concat(encrypted.founders().stream(), plain.founders().stream())
                .toList();
        say("get cluster for etcd-server SRV", "http", "etcd-server" + ending, all, plain);
        String failures = String.join(
                "\n",
                Stream.of(encrypted.failure(), plain.failure())
                        .filter(failure -> !failure.isEmpty())
                        .toList());
        if (!failures.isEmpty()) {
            LOG.atWarn().addKeyValue("error", failures).log("failed to resolve during SRV discovery");
        }
        if (all.isEmpty()) throw new StartError("error setting up initial cluster: " + failures);
        for (String founder : all) {
            LOG.atInfo().addKeyValue("node", founder).log("got bootstrap from DNS for etcd-server");
        }
        if (all.stream().noneMatch(founder -> founder.startsWith(name + "="))) {
            throw new StartError(
                    "error setting up initial cluster: cannot find local etcd member \"" + name + "\" in SRV records");
        }
        return all;
    }

    private void say(String line, String scheme, String service, List<String> founders, Answer answer) {
        LoggingEventBuilder event = LOG.atInfo()
                .addKeyValue("service-scheme", scheme)
                .addKeyValue("service-name", service)
                .addKeyValue("server-name", name)
                .addKeyValue("discovery-srv", domain)
                .addKeyValue("advertise-peer-urls", advertised)
                .addKeyValue("found-cluster", founders);
        if (!answer.failure().isEmpty()) event = event.addKeyValue("error", answer.failure());
        event.log(line);
    }

    private Answer ask(String scheme, String service) {
        Map<String, String> own = new HashMap<>();
        try {
            for (String url : advertised) {
                own.put(
                        address(
                                MemberUrl.again(url).host(),
                                MemberUrl.again(url).portNumber()),
                        url);
            }
        } catch (UnknownHostException unknown) {
            return new Answer(List.of(), noHost(unknown));
        }
        String prefix = "error querying DNS SRV records for _" + service + " ";
        List<SrvRecord> targets;
        try {
            targets = records.lookUp(service, domain);
        } catch (LookupFailure failed) {
            return new Answer(List.of(), prefix + failed.getMessage());
        }
        List<String> founders = new ArrayList<>();
        String failure = "";
        int others = 0;
        for (SrvRecord target : targets) {
            String ownUrl;
            try {
                ownUrl = own.get(address(target.host(), target.port()));
            } catch (UnknownHostException unknown) {
                failure = noHost(unknown);
                continue;
            }
            String url = scheme + "://" + target.host() + ":" + target.port();
            String named = ownUrl != null && !name.isEmpty() ? name : Integer.toString(others++);
            if (ownUrl != null && !ownUrl.startsWith(scheme + "://")) {
                failure = "bootstrap at " + url + " from DNS for " + service
                        + " has scheme mismatch with expected peer " + ownUrl;
            } else {
                founders.add(named + "=" + url);
            }
        }
        return new Answer(founders, founders.isEmpty() && !failure.isEmpty() ? prefix + failure : "");
    }

    private static String address(String host, int port) throws UnknownHostException {
        return InetAddress.getByName(host).getHostAddress() + ":" + port;
    }

    private static String noHost(UnknownHostException unknown) {
        return "lookup " + unknown.getMessage() + ": no such host";
    }
}
