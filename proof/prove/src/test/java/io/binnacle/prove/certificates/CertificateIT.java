package io.binnacle.prove.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * For every bad certificate, TLS version, cipher suite and protocol on the client and peer ports, our server sends the
 * same alert and logs the same line as real etcd, which is tested in the same run.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 50,
        paths = {"lib/tls/", "rpc/netty/Tls", "etcd/net/"})
final class CertificateIT {
    private static final Duration LINE_MAX = Duration.ofSeconds(15);
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final TlsProbe ANONYMOUS = TlsProbe.with(null);
    private static final byte[] PLAIN = "GET /version HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /**
     * One client action.
     *
     * @param act performs it against a port and returns the outcome
     */
    private record Case(String name, IntFunction<String> act) {}

    /**
     * A server configuration and the client cases to run against it.
     *
     * @param clients cases for the client port
     * @param peers cases for the peer port
     * @param scrapers cases for the metrics port, which is enabled only if there are any
     */
    private record Bed(String name, List<String> flags, List<Case> clients, List<Case> peers, List<Case> scrapers) {
        Bed(String name, List<String> flags, List<Case> clients, List<Case> peers) {
            this(name, flags, clients, peers, List.of());
        }
    }

    private final Map<String, String> outcomes = new LinkedHashMap<>();
    private final CertificateFolder certificates;

    CertificateIT(@TempDir Path temp) throws Exception {
        certificates = TestCertificates.in(temp);
    }

    @LongTest
    @Test
    void everyBadCertificateIsRefusedAsByRealEtcd(@TempDir Path temp) throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        ServerCommand ours = Needs.ourServer();
        Map<String, String> expected = run(etcd, Files.createDirectory(temp.resolve("etcd")));
        Map<String, String> actual = run(ours, Files.createDirectory(temp.resolve("ours")));

        assertThat(actual).containsExactlyInAnyOrderEntriesOf(expected);
        assertThat(expected.values())
                .as("what is refused is refused for its reason")
                .anyMatch(line -> line.contains("unknown authority"));
    }

    private Map<String, String> run(ServerCommand command, Path directory) throws Exception {
        outcomes.clear();
        int number = 0;
        for (Bed bed : beds()) {
            SecureMember member = SecureMember.in(directory.resolve("m" + number++));
            int port = member.clientPort();
            int peerPort = member.peerPort();
            int metricsPort = ServerSetup.freePort();
            List<String> flags = new ArrayList<>(bed.flags);
            if (!bed.scrapers.isEmpty()) flags.add("--listen-metrics-urls=https://127.0.0.1:" + metricsPort);
            try (ServerProcess server = ServerProcess.start(command, member.setup(flags))) {
                server.log().await("serving client traffic", LINE_MAX);
                for (Case each : bed.clients) run(server, bed.name + " client " + each.name, each, port, "client");
                for (Case each : bed.peers) run(server, bed.name + " peer " + each.name, each, peerPort, "peer");
                for (Case each : bed.scrapers) {
                    run(server, bed.name + " metrics " + each.name, each, metricsPort, "client");
                }
            }
        }
        return new LinkedHashMap<>(outcomes);
    }

    private void run(ServerProcess server, String name, Case each, int port, String side) {
        int before = refusals(server, side).size();
        String outcome = each.act.apply(port);
        boolean served = outcome.matches(".*(200|404)")
                || (side.equals("peer") && server.setup().flags().contains("--peer-auto-tls"));
        if (!served) {
            Waiting.until(
                    name + ": " + outcome + ", and a line about it",
                    LINE_MAX,
                    () -> refusals(server, side).size() > before);
        }
        List<String> lines = refusals(server, side);
        outcomes.put(name, outcome + " | " + String.join(" ", lines.subList(before, lines.size())));
    }

    private static List<String> refusals(ServerProcess server, String side) {
        List<String> found = new ArrayList<>();
        for (String line : server.log().lines()) {
            if (!line.contains("rejected connection on " + side + " endpoint")) continue;
            JsonNode fields = Texts.json(line);
            String text = fields.path("level").asText() + " server-name="
                    + fields.path("server-name").asText() + " ips=" + fields.path("ip-addresses") + " names="
                    + fields.path("dns-names") + " " + fields.path("error").asText();
            found.add(text.replaceAll("127\\.0\\.0\\.1:\\d+", "HOST:PORT")
                    .replaceAll("current time [^ ]+", "current time NOW")
                    .replaceAll("DNSNames (\\[[^]]*]).*", "DNSNames $1")); // resolver messages differ
        }
        return found;
    }

    private static Case probe(String name, TlsProbe probe) {
        return new Case(name, port -> probe.ask(HOST, port));
    }

    private static Case raw(String name, byte[] bytes) {
        return new Case(name, port -> TlsProbe.raw(HOST, port, bytes));
    }

    private List<Case> shown(String... names) {
        List<Case> cases = new ArrayList<>();
        for (String name : names) cases.add(probe(name, TlsProbe.with(certificates.get(name))));
        return cases;
    }

    private List<Bed> beds() {
        List<Bed> beds = new ArrayList<>();
        beds.add(new Bed("no client certificates", flags(), anonymous(), anonymous()));

        List<Case> mutual = shown(
                "good",
                "nameless",
                "any-use",
                "strange",
                "twinned",
                "server-only",
                "strange-server-only",
                "expired",
                "early",
                "strange-expired",
                "ca",
                "elsewhere");
        mutual.add(probe(
                "strange, named", TlsProbe.with(certificates.get("strange")).asking("localhost")));
        mutual.add(probe(
                "strange, TLS 1.2", TlsProbe.with(certificates.get("strange")).versions("TLSv1.2")));
        mutual.add(
                probe("good, TLS 1.2", TlsProbe.with(certificates.get("good")).versions("TLSv1.2")));
        List<Case> members = new ArrayList<>(mutual);
        members.addAll(shown("server", "elsewhere6", "nowhere", "elsewhere-nowhere", "by-name", "by-both"));
        // Last, since the host's next connection is served by the JDK, whose alerts differ.
        mutual.add(probe("none", ANONYMOUS));
        members.add(mutual.getLast());
        beds.add(new Bed("authorities", mutualFlags(), mutual, members));

        beds.addAll(revocationBeds());
        beds.addAll(nameBeds());
        beds.addAll(protocolBeds());
        return beds;
    }

    private List<Bed> revocationBeds() {
        String list = certificates.file("revoked.crl").toString();
        return List.of(
                new Bed(
                        "revocations",
                        mutualFlags("--client-crl-file=" + list, "--peer-crl-file=" + list),
                        shown("good", "revoked", "strange"),
                        shown("server", "revoked", "elsewhere"),
                        shown("nameless", "revoked")),
                new Bed(
                        "bad lists",
                        mutualFlags(
                                "--client-crl-file=" + certificates.file("pem.crl"),
                                "--peer-crl-file=" + certificates.file("none.crl")),
                        shown("good"),
                        shown("server")));
    }

    private List<Bed> nameBeds() {
        List<Bed> beds = new ArrayList<>();
        beds.add(new Bed(
                "names",
                mutualFlags(
                        "--client-cert-allowed-hostname=bob.example,x.wild.example",
                        "--peer-cert-allowed-cn=server,bob",
                        "--peer-skip-client-san-verification"),
                shown("good", "bob", "wild", "nameless", "strange"),
                shown("good", "bob", "elsewhere", "server")));
        beds.add(new Bed(
                "peer names",
                flags(
                        "--client-cert-auth",
                        "--peer-client-cert-auth",
                        "--tls-min-version=TLS1.3",
                        "--peer-trusted-ca-file=" + certificates.file("ca.crt"),
                        "--peer-cert-allowed-hostname=localhost,127.0.0.1"),
                shown("good"),
                shown("server", "good", "elsewhere", "by-name")));
        return beds;
    }

    private List<Bed> protocolBeds() {
        List<Bed> beds = new ArrayList<>();
        List<Case> limited = List.of(
                probe("TLS 1.3", ANONYMOUS.versions("TLSv1.3")),
                probe("the suite", ANONYMOUS.versions("TLSv1.2").suites("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")),
                probe(
                        "another suite",
                        ANONYMOUS.versions("TLSv1.2").suites("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384")));
        beds.add(new Bed(
                "suites",
                flags("--tls-max-version=TLS1.2", "--cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"),
                limited,
                limited));
        beds.add(new Bed(
                "TLS 1.3",
                flags("--tls-min-version=TLS1.3"),
                List.of(
                        probe("TLS 1.2", ANONYMOUS.versions("TLSv1.2")),
                        probe("TLS 1.3", ANONYMOUS.versions("TLSv1.3"))),
                List.of(probe("TLS 1.2", ANONYMOUS.versions("TLSv1.2")))));
        return beds;
    }

    private List<String> flags(String... more) {
        List<String> flags = new ArrayList<>(certificates.flags("", "server"));
        flags.addAll(certificates.flags("peer-", "server"));
        flags.addAll(List.of(more));
        return flags;
    }

    private List<String> mutualFlags(String... more) {
        List<String> flags = flags(more);
        flags.add("--trusted-ca-file=" + certificates.file("ca.crt"));
        flags.add("--peer-trusted-ca-file=" + certificates.file("ca.crt"));
        return flags;
    }

    private static List<Case> anonymous() {
        return List.of(
                probe("any version", ANONYMOUS),
                probe("named", ANONYMOUS.asking("localhost")),
                probe("TLS 1.2", ANONYMOUS.versions("TLSv1.2")),
                probe("http/1.1", ANONYMOUS.protocols("http/1.1")),
                probe("foo", ANONYMOUS.protocols("foo")),
                probe("foo and bar, named", ANONYMOUS.protocols("foo", "bar").asking("localhost")),
                probe("distrustful", ANONYMOUS.distrustful()),
                probe("distrustful, TLS 1.2", ANONYMOUS.versions("TLSv1.2").distrustful()),
                raw("plain text", PLAIN),
                raw("TLS 1.1", hello(0x302)),
                raw("TLS 1.0", hello(0x301)));
    }

    /** A minimal ClientHello with an old version and two cipher suites. */
    private static byte[] hello(int version) {
        String head = "160301002f" + "0100002b" + "%04x".formatted(version); // a record, a handshake, the version
        String tail = "00" + "0004c02bc02f" + "0100"; // no session, the suites, no compression
        return HexFormat.of().parseHex(head + "00".repeat(32) + tail);
    }
}
