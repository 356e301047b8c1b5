package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.Console;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.TestServer;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Host name verification of a member's certificate, and its error messages, match etcd's own tool. */
@Timeout(60)
@Tag("slow")
class ServerNameTest {
    private static final String REFUSED =
            "latest balancer error: connection error: desc = \"transport: authentication handshake failed: "
                    + "tls: failed to verify certificate: x509: ";

    private final Path folder;

    @AutoClose
    private final TestServer server = new TestServer();

    private final Made authority;

    ServerNameTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.authority = make(new Subject("", "authority", List.of(), true, List.of()), null, Duration.ofHours(1));
        Files.writeString(folder.resolve("ca.crt"), authority.certificatePem());
    }

    private Console console() {
        return ScriptedMember.console(folder, OutputStream.nullOutputStream());
    }

    private static Made make(Subject subject, @Nullable Made issuer, Duration left) throws GeneralSecurityException {
        Instant now = Instant.now();
        return CertificateMaker.make(
                subject, "secp256r1", now.minus(Duration.ofHours(2)), now.plus(left), issuer, new SecureRandom());
    }

    /** The outcome of calling a member whose certificate has these names. */
    private String call(String host, String commonName, String... names) throws Exception {
        return call(host, 1, issue(commonName, List.of(names), Subject.SERVER));
    }

    private Made issue(String commonName, List<String> names, String... usages) throws GeneralSecurityException {
        return make(new Subject("", commonName, names, false, List.of(usages)), authority, Duration.ofHours(1));
    }

    /**
     * The common outcome of the given number of calls. With more than one call, the member requires a client
     * certificate.
     */
    private String call(String host, int runs, Made own) throws Exception {
        Console console = console();
        var range = ScriptedMember.unary("KV", "Range", (call, _) -> call.reply(Bytes.EMPTY));
        serve(server.builder().methods(List.of(range)), own, runs > 1);
        ClientConfig config = config("https://" + host + ":" + server.port(), "", "");
        String first = outcome(config, console);
        for (int run = 1; run < runs; run++) {
            assertThat(outcome(config, console)).isEqualTo(first);
        }
        return first;
    }

    private void serve(RpcServer.Builder member, Made own, boolean wantsCertificate) throws Exception {
        Authorities trusted = Authorities.in(folder.resolve("ca.crt"), _ -> {});
        server.serve(member, TlsFixtures.serving(own, folder, wantsCertificate, trusted, "h2", "http/1.1"), _ -> {});
    }

    private static ClientConfig config(String endpoint, String certificate, String key) {
        var tls = new io.binnacle.client.etcd.TlsSettings(true, certificate, key, "ca.crt", false);
        return new ClientConfig(List.of(endpoint), tls, Credentials.NOBODY, 0, 0, 0, 0, 0, ClientConfig::thread);
    }

    private static String outcome(ClientConfig config, Console console) throws Exception {
        try (Client client = Connector.connect(config, console)) {
            while (true) {
                try {
                    client.unary(Rpc.range(), RangeRequest.getDefaultInstance(), TimeUnit.MILLISECONDS.toNanos(100));
                    return "served";
                } catch (RpcFailure refused) {
                    // otherwise no outcome yet
                    if (refused.description().startsWith("latest")) return refused.description();
                }
            }
        }
    }

    @Test
    void aCommonNameIsNoName() throws Exception {
        assertThat(call("localhost", "localhost"))
                .isEqualTo(REFUSED + "certificate relies on legacy Common Name field, use SANs instead\"");
        assertThat(call("localhost", "localhost", "127.0.0.1"))
                .isEqualTo(REFUSED + "certificate is not valid for any names, but wanted to match localhost\"");
    }

    @Test
    void anAddressIsAnAddressOnly() throws Exception {
        assertThat(call("127.0.0.1", "member", "127.0.0.1")).isEqualTo("served");
        assertThat(call("127.0.0.1", "127.0.0.1", "localhost"))
                .isEqualTo(
                        REFUSED + "cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs\"");
    }

    @Test
    void whatElseIsWrongIsSaidInTheSameWords() throws Exception {
        Subject subject = new Subject("", "member", List.of("localhost"), false, List.of(Subject.SERVER));

        assertThat(call("localhost", 1, make(subject, null, Duration.ofHours(1))))
                .isEqualTo(REFUSED + "certificate signed by unknown authority\"");
        assertThat(call("localhost", 1, make(subject, authority, Duration.ofHours(-1))))
                .startsWith(REFUSED + "certificate has expired or is not yet valid: ");
    }

    @Test
    void aCaFileThatIsNoPemIsNamedAsTheCause() throws Exception {
        Files.writeString(folder.resolve("ca.crt"), authority.certificatePem(), StandardCharsets.UTF_16);

        assertThat(call("localhost", "member", "localhost")).contains("the CA file holds no PEM certificate");
    }

    @Test
    void aForgottenCertificateIsAskedForEachTime() throws Exception {
        Made own = issue("member", List.of("localhost"), Subject.SERVER);

        assertThat(call("localhost", 10, own)).contains("remote error: tls: certificate required");
    }

    @Test
    void theMemoryOfAMemberIsAskedForWithTheSameCertificates() throws Exception {
        Made own = issue("member", List.of("localhost"), Subject.SERVER, Subject.CLIENT);
        Bytes metrics = Bytes.utf8("a 1\nprocess_resident_memory_bytes 1.5e+06\n");
        var member = server.builder().http(exchange -> exchange.respond(200, Metadata.EMPTY, metrics));
        serve(member, own, true);
        ClientConfig config = config("localhost:" + server.port(), "server.crt", "server.key");
        assertThat(CheckDatascale.resident(console(), config)).isEqualTo(1.5e6);
    }
}
