package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.rpc.TlsSettings;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A CA file changes under a running server. */
@Tag("slow")
class AuthorityReloadTest {
    private static final String P256 = "secp256r1";

    private final Path folder;
    private final Path file;
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @AutoClose
    private final TestServer server = new TestServer();

    private final Made old = make("ca", P256, null);
    private final Made next = make("ca", P256, null);
    private final Authorities authorities;

    AuthorityReloadTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.file = Files.writeString(folder.resolve("ca.crt"), old.certificatePem());
        this.authorities = Authorities.in(file, warnings::add);
    }

    private static Made make(String name, String curve, @Nullable Made issuer) throws GeneralSecurityException {
        return TlsFixtures.certificate(new Subject("", name, List.of(), issuer == null, List.of()), curve, issuer);
    }

    private void serve(String curve) throws Exception {
        TlsSettings settings = TlsFixtures.serving(make("server", curve, old), folder, true, authorities);
        HttpHandler http = exchange -> exchange.respond(200, Metadata.EMPTY, Bytes.utf8("served"));
        server.serve(server.builder().http(http), settings, refusal -> {});
    }

    private boolean served(SSLContext client, String version) {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("localhost", server.port())) {
            socket.setSoTimeout(30_000);
            socket.setEnabledProtocols(new String[] {version});
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).endsWith("served");
        } catch (IOException refused) {
            return false;
        }
    }

    private void rewrite(String text) throws IOException {
        Files.writeString(file, text);
        authorities.reload();
    }

    @ParameterizedTest
    @CsvSource({"secp256r1,TLSv1.2", "secp256r1,TLSv1.3", "secp521r1,TLSv1.2", "secp521r1,TLSv1.3"}) // both libraries
    void anAddedAuthorityCountsAndNoSessionOutlivesARemovedOne(String curve, String version) throws Exception {
        SSLContext veteran = TlsFixtures.client(make("veteran", P256, old), Trust.everybody());
        SSLContext newcomer = TlsFixtures.client(make("newcomer", P256, next), Trust.everybody());
        serve(curve);
        assertThat(served(newcomer, version)).isFalse();

        rewrite(old.certificatePem() + next.certificatePem());
        for (SSLContext client : List.of(veteran, veteran, newcomer)) {
            assertThat(served(client, version)).isTrue();
        }

        rewrite(next.certificatePem());
        assertThat(served(veteran, version)).isFalse();
        assertThat(served(newcomer, version)).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void anUnusableFileIsReportedOnceAndChangesNothing() throws Exception {
        String pem = next.certificatePem();
        List<String> unusable = List.of(
                "",
                pem + pem.substring(0, 100),
                pem + "-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n",
                pem + pem.substring(0, pem.length() - 3));
        for (String text : unusable) {
            rewrite(text);
            authorities.reload();
            assertThat(authorities.current()).containsExactly(old.certificate());
        }
        Files.delete(file);
        authorities.reload();
        assertThat(authorities.stale()).isTrue();
        assertThat(warnings).hasSize(unusable.size() + 1).allMatch(line -> line.contains(file.toString()));

        rewrite(pem);
        assertThat(authorities.current()).containsExactly(next.certificate());
        assertThat(authorities.stale()).isFalse();
    }

    @Test
    void whatIsNoRegularFileIsReadOnlyOnce() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("device"), Path.of("/dev/null"));
        Authorities once = Authorities.in(link, warnings::add);
        Files.delete(link);
        once.reload();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aClientWithAnUncommonKeyIsServedAtItsSecondAttempt() throws Exception {
        SSLContext client = TlsFixtures.client(make("long", "secp521r1", old), Trust.everybody());
        serve(P256);
        assertThat(served(client, "TLSv1.3")).isFalse();
        assertThat(served(client, "TLSv1.3")).isTrue();
    }
}
