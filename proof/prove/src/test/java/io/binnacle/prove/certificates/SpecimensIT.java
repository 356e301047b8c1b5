package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.SecureMember.admits;
import static io.binnacle.prove.certificates.SecureMember.awaitServing;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real etcd gives each specimen its verdict, as a client's, a peer's and a server's certificate, and so do we. */
@LongTest
@Covers(
        seconds = 95,
        paths = {"lib/tls/", "rpc/netty/Tls"})
final class SpecimensIT {
    private static Specimens specimens;
    private static Specimen plain;

    @TempDir
    private Path temp;

    private final SoftAssertions softly = new SoftAssertions();

    @BeforeAll
    static void issue(@TempDir Path folder) {
        specimens = new Specimens(new OpenSsl(folder));
        plain = specimens.common.getFirst();
    }

    @AfterEach
    void report() {
        softly.assertAll();
    }

    private static ServerCommand server(boolean ours) {
        return ours ? Needs.ourServer() : Needs.etcd37().server();
    }

    /** A member with an ordinary certificate that trusts the CAs of all these specimens. */
    private SecureMember trusting(List<Specimen> trusted) throws IOException {
        return trusting(trusted, plain);
    }

    private SecureMember trusting(List<Specimen> trusted, Specimen presented) throws IOException {
        String bundle = trusted.stream().map(Specimen::authorities).distinct().collect(Collectors.joining());
        Specimen own = new Specimen("own", GOOD, bundle, presented.certificate(), presented.key());
        return SecureMember.in(own.writeTo(Files.createTempDirectory(temp, "m")));
    }

    private static List<Specimen> everyKind() {
        return joined(specimens.common, specimens.uncommon);
    }

    private static List<Specimen> joined(List<Specimen> first, List<Specimen> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Test
    void clientsAndPeersAreAdmittedAsByEtcd() throws Exception {
        List<Specimen> edges = new EdgeSpecimens(specimens).all;
        Issued onP521 = specimens.under(specimens.root, Specimens.P521, Specimens.BOTH, "");
        admit("etcd", false, plain, joined(everyKind(), edges));
        admit("BoringSSL", true, plain, joined(specimens.common, edges));
        List<Specimen> named = everyKind().stream()
                .filter(each -> !specimens.nameless.contains(each))
                .toList();
        admit("the JDK", true, Specimens.of("own", GOOD, specimens.root, onP521), named);
    }

    private void admit(String by, boolean ours, Specimen own, List<Specimen> clients) throws IOException {
        SecureMember member = trusting(clients, own);
        try (ServerProcess process = member.launch(server(ours))) {
            awaitServing(process);
            for (Specimen each : clients) {
                Path files = each.writeTo(temp.resolve("client"));
                softly.assertThat(List.of(
                                admits(files, member.clientPort()),
                                admits(files, member.clientPort(), "--tls-max", "1.2"),
                                admits(files, member.peerPort())))
                        .as("%s, by %s", each.name(), by)
                        .containsOnly(each.verdict().asClient(ours));
            }
        }
    }

    @Test
    void serversAreTrustedAsByEtcdAndPresentWhatEtcdPresents() throws Exception {
        SecureMember etcd = trusting(everyKind());
        SecureMember ours = trusting(specimens.common);
        try (ServerProcess theirs = etcd.launch(server(false));
                ServerProcess own = ours.launch(server(true))) {
            awaitServing(theirs);
            awaitServing(own);
            for (Specimen each : specimens.all()) {
                for (SecureMember member : List.of(etcd, ours)) {
                    Files.writeString(member.folder().resolve("tls.crt"), each.certificate());
                    Files.writeString(member.folder().resolve("tls.key"), each.key());
                }
                Specimen shown = each.verdict() == GOOD ? each : plain;
                Path client = new Specimen("client", GOOD, each.authorities(), shown.certificate(), shown.key())
                        .writeTo(temp.resolve("client"));
                boolean good = each.verdict().asServer(false);
                ask(each.name() + ": etcd's tool, etcd", good, SpecimensIT::theirTool, client, etcd);
                if (!specimens.nameless.contains(each))
                    ask(each.name() + ": our tool, etcd", each.verdict().asServer(true), this::ourTool, client, etcd);
                if (!good) continue;
                Files.writeString(client.resolve("tls.crt"), plain.certificate());
                Files.writeString(client.resolve("tls.key"), plain.key());
                ask(each.name() + ": etcd's tool, our server", true, SpecimensIT::theirTool, client, ours);
            }
        }
    }

    /** A refused tool tries until its time is up, so it gets more time only while it has nothing to say. */
    private void ask(String what, boolean good, Function<List<String>, String> tool, Path files, SecureMember member) {
        String said = "";
        for (int millis = good ? 6400 : 200; millis < 30_000 && !said.matches("(?s)OK\n|.*x509: .*"); millis *= 4) {
            said = tool.apply(member.put(files, millis + "ms"));
        }
        softly.assertThat(said).as(what).contains(good ? "OK\n" : "x509: ");
    }

    private static String theirTool(List<String> arguments) {
        List<String> line = new ArrayList<>(arguments);
        line.addFirst(Needs.etcd37().ctl());
        ToolRun run = ToolRun.of(line, "", Map.of("GRPC_GO_LOG_SEVERITY_LEVEL", "warning"));
        return run.exit() == 0 ? run.stdout() : run.stderr();
    }

    private String ourTool(List<String> arguments) {
        return InProcessTool.run(Etcdctl::run, temp, arguments).stdout();
    }

    @Test
    void anAuthorityOfTheSystemIsTrustedUnlessAFileIsNamed() throws Exception {
        SecureMember member = trusting(List.of(plain));
        Path files = plain.writeTo(temp.resolve("client"));
        Path empty = Files.createFile(temp.resolve("empty"));
        ServerCommand installed = server(true).under("env", "SSL_CERT_DIR=" + files);
        try (ServerProcess process = member.launch(
                installed, "--trusted-ca-file=", "--client-cert-auth", "--peer-trusted-ca-file=" + empty)) {
            awaitServing(process);
            assertThat(admits(files, member.peerPort())).isFalse();
            assertThat(process.log().lines())
                    .anyMatch(line -> line.contains("nobody is trusted") && line.contains(empty.toString()));
            for (String tool : List.of(Needs.etcd37().ctl(), Repository.root() + "/bin/etcdctl")) {
                List<String> line = member.put(files, "60s");
                line.removeIf(word -> word.startsWith("--cacert="));
                line.addFirst(tool);
                Map<String, String> variables = Map.of("SSL_CERT_FILE", files + "/ca.crt");
                assertThat(ToolRun.of(line, "", variables).output()).isEqualTo("OK\n");
            }
        }
    }

    /** A revocation list, and whether it lets in a client that it may name and one that it does not. */
    private record Listed(String name, Bytes file, boolean named, boolean other) {}

    private static Bytes der(String pem) {
        return Bytes.of(Base64.getMimeDecoder().decode(pem.replaceAll("-----.*", "")));
    }

    @Test
    void revocationListsAreReadAsByEtcdAndAlsoInPem() throws Exception {
        OpenSsl openssl = specimens.openssl;
        Issued root = specimens.root;
        Issued lost = specimens.under(root);
        Issued stranger = openssl.issue("/", openssl.key("ED25519"), null, "basicConstraints=CA:true", "");
        String stale = "-crl_lastupdate 20200101000000Z -crl_nextupdate 20200201000000Z";
        String usual = openssl.revoking(root, "", specimens.under(root), lost);
        List<Listed> lists = List.of(
                new Listed("DER", der(usual), false, true),
                new Listed("a newline at the end", der(usual).append((byte) '\n'), false, true),
                new Listed("no entries", der(openssl.revoking(root, "")), true, true),
                new Listed("stale", der(openssl.revoking(root, stale, lost)), false, true),
                new Listed("of a nameless stranger", der(openssl.revoking(stranger, "", lost)), false, true),
                new Listed("PEM", Bytes.utf8(usual), false, true),
                new Listed("PEM, cut short", Bytes.utf8(usual + usual.substring(0, 100)), false, false),
                new Listed("cut short", der(usual).slice(0, 100), false, false),
                new Listed("a certificate", der(lost.certificate()), false, false),
                new Listed("an empty file", Bytes.EMPTY, false, false));
        Path named = Specimens.of("lost", GOOD, root, lost).writeTo(temp.resolve("lost"));
        Path other = plain.writeTo(temp.resolve("other"));
        Path file = Files.createFile(temp.resolve("crl"));
        for (boolean ours : List.of(false, true)) {
            SecureMember member = trusting(List.of(plain));
            try (ServerProcess process =
                    member.launch(server(ours), "--client-crl-file=" + file, "--peer-crl-file=" + file)) {
                awaitServing(process);
                if (ours)
                    assertThat(process.log().lines()).anyMatch(line -> line.contains("must be a DER or PEM file"));
                for (Listed each : lists) {
                    Files.write(file, each.file.toByteArray());
                    for (int port : List.of(member.clientPort(), member.peerPort())) {
                        softly.assertThat(List.of(admits(named, port), admits(other, port)))
                                .as("%s, ours: %s", each.name, ours)
                                .containsExactly(each.named, each.other && (ours || !each.name.equals("PEM")));
                    }
                }
            }
        }
    }
}
