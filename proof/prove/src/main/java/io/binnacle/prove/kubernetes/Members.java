package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Talks to the store's members through their JSON API, with the API server's certificate. Thread-safe. */
final class Members {
    private static final Duration CALL_MAX = Duration.ofSeconds(30);
    private static final Duration READ_MAX = Duration.ofSeconds(1);

    private final Https https;

    /** Takes the certificate from a host of the control plane. */
    Members(Site site, Host host) throws IOException {
        String pki = "/etc/kubernetes/pki/";
        https = Https.mutual(
                site.folder("client"),
                host.read(pki + "apiserver-etcd-client.crt"),
                host.read(pki + "apiserver-etcd-client.key"),
                host.read(pki + "etcd/ca.crt"));
    }

    /** Tries a linearizable read, which takes a leader with a quorum. */
    Https.Reply read(String address) {
        return https.send("POST", url(address, "/v3/kv/range"), "{\"key\": \"AA==\"}", READ_MAX);
    }

    /** Waits until one of the hosts leads. */
    Host leader(List<Host> hosts) {
        List<Host> leaders = new ArrayList<>();
        Waiting.patiently(
                "a leader",
                () -> leaders.addAll(hosts.stream().filter(this::leads).toList()));
        return leaders.getFirst();
    }

    private boolean leads(Host host) {
        JsonNode status = call(host, "maintenance/status", "{}");
        return status.path("leader").equals(status.at("/header/member_id"));
    }

    boolean knowsLeader(Host host) {
        return call(host, "maintenance/status", "{}").has("leader");
    }

    /** Checks that these hosts, and no others, are voters that run this program. */
    void requireVoters(List<Host> hosts, Store store) {
        List<String> names = call(hosts.getFirst(), "cluster/member/list", "{\"linearizable\": true}")
                .path("members")
                .valueStream()
                .map(member -> member.path("name").asText() + (member.has("isLearner") ? " (learner)" : ""))
                .sorted()
                .toList();
        Check.that(names.equals(hosts.stream().map(Host::name).sorted().toList()), "the members are " + names);
        for (Host host : hosts) Check.that(store(host) == store, host.name() + " does not run " + store);
    }

    void requireNoErrors(Host host) {
        if (store(host) == Store.ETCD) return;
        Check.that(
                metric(host, "binnacle_unexpected_errors_total") == 0, host.name() + " has logged unexpected errors");
    }

    Store store(Host host) {
        return metrics(host).contains("\nbinnacle_") ? Store.BINNACLE : Store.ETCD;
    }

    /** The value of a metric without labels. */
    double metric(Host host, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " (.*)").matcher(metrics(host));
        Check.that(line.find(), host.name() + " has no metric " + name);
        return Double.parseDouble(line.group(1));
    }

    void compact(Host host, long revision) {
        Waiting.patiently("the compaction to " + revision, () -> {
            Https.Reply reply = tryCall(host, "kv/compaction", "{\"revision\": " + revision + "}");
            return reply.ok() || reply.body().contains("has been compacted");
        });
    }

    void requireEqualHashes(List<Host> hosts) {
        Waiting.patiently("hashes after the same compaction", () -> {
            JsonNode revision =
                    call(hosts.getFirst(), "maintenance/status", "{}").requiredAt("/header/revision");
            List<JsonNode> hashes = hosts.stream()
                    .map(host -> call(host, "maintenance/hashkv", "{\"revision\": " + revision + "}"))
                    .toList();
            if (!agree(hashes, "compact_revision")) return false;
            Check.that(agree(hashes, "hash"), "the members differ: " + hashes);
            return true;
        });
    }

    /** Checks that the member presents the certificate in this file to a new connection. */
    static void requireCertificate(Host host, int port, String certificate, String key) {
        String shown =
                host.run("openssl s_client -connect $ADDRESS:" + port + " -cert " + certificate + " -key " + key);
        Check.that(shown.contains(host.read(certificate)), host.name() + " does not present " + certificate);
    }

    private static boolean agree(List<JsonNode> replies, String field) {
        return replies.stream().map(reply -> reply.required(field)).distinct().count() == 1;
    }

    private String metrics(Host host) {
        return Https.success("metrics", () -> https.send("GET", url(host.address(), "/metrics"), "", CALL_MAX))
                .body();
    }

    private JsonNode call(Host host, String method, String request) {
        return Https.success(method + " on " + host.name(), () -> tryCall(host, method, request))
                .json();
    }

    private Https.Reply tryCall(Host host, String method, String request) {
        return https.send("POST", url(host.address(), "/v3/" + method), request, CALL_MAX);
    }

    private static String url(String address, String path) {
        return "https://" + address + ":2379" + path;
    }
}
