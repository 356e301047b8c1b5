package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.Console;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.HostNames;
import io.binnacle.tls.OwnKey;
import io.binnacle.tls.RotatingKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A long-running command presents the certificate that is in its files when it reconnects. */
@Timeout(120)
@Covers(seconds = 5, paths = "lib/client/src/main")
class CertificateRotationTest {
    private final Path folder;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    CertificateRotationTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Console console() {
        return ScriptedMember.console(folder, errors);
    }

    /** Listens like etcd, which lets clients resume their TLS sessions. */
    private ServerSocket listen(Made... clients) throws Exception {
        TlsFixtures.write(TlsFixtures.selfSigned("server"), folder, "server");
        StringBuilder trusted = new StringBuilder();
        for (Made client : clients) trusted.append(client.certificatePem());
        Files.writeString(folder.resolve("ca.crt"), trusted);
        ServerSocket listener = Connector.context(
                        new TlsSettings(true, "server.crt", "server.key", "ca.crt", false), console())
                .getServerSocketFactory()
                .createServerSocket(0, 8, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(60_000);
        return listener;
    }

    /** Accepts a connection, hangs up and returns the name in the client's certificate. */
    private static String nextClient(ServerSocket listener) throws IOException {
        try (SSLSocket socket = (SSLSocket) listener.accept()) {
            socket.setSoTimeout(60_000);
            socket.setNeedClientAuth(true);
            socket.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
            socket.startHandshake();
            String name =
                    HostNames.commonName((X509Certificate) socket.getSession().getPeerCertificates()[0]);
            socket.shutdownOutput();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return name;
        }
    }

    @LongTest
    @Test
    void eachConnectionPresentsTheLatestCompletePair() throws Exception {
        Made first = TlsFixtures.selfSigned("first");
        Made second = TlsFixtures.selfSigned("second");
        TlsFixtures.write(first, folder, "client");
        try (ServerSocket listener = listen(first, second)) {
            List<String> line = List.of(
                    "get",
                    "k",
                    "--endpoints=https://127.0.0.1:" + listener.getLocalPort(),
                    "--cert=client.crt",
                    "--key=client.key",
                    "--insecure-skip-tls-verify",
                    "--command-timeout=100s");
            Thread command = Thread.ofPlatform().daemon().start(() -> Etcdctl.run(line, console()));
            try {
                assertThat(nextClient(listener)).isEqualTo("first");
                Files.writeString(folder.resolve("client.crt"), second.certificatePem());
                assertThat(nextClient(listener)).isEqualTo("first");
                Files.writeString(folder.resolve("client.key"), second.keyPem());
                assertThat(nextClient(listener)).isEqualTo("second");
            } finally {
                command.interrupt();
                command.join();
            }
        }
        assertThat(errors.toString(StandardCharsets.UTF_8)).containsOnlyOnce("private key does not match public key");
    }

    @Test
    void missingAndTruncatedFilesLeaveThePreviousPairInUse() throws Exception {
        Made first = TlsFixtures.selfSigned("first");
        TlsFixtures.write(first, folder, "client");
        Path key = folder.resolve("client.key");
        List<String> warnings = new ArrayList<>();
        RotatingKey files = new RotatingKey(folder.resolve("client.crt"), key, _ -> {}, warnings::add);

        Files.delete(key);
        assertThat(files.get().chain()).containsExactly(first.certificate());
        Files.writeString(key, first.keyPem().substring(0, 60));
        assertThat(files.get().chain()).containsExactly(first.certificate());
        assertThat(files.get().chain()).containsExactly(first.certificate());
        assertThat(warnings).hasSize(2);
    }

    @Test
    void aHandshakeKeepsItsPairWhileAnotherSeesARotation() throws Exception {
        Made first = TlsFixtures.selfSigned("first");
        Made second = TlsFixtures.selfSigned("second");
        TlsFixtures.write(first, folder, "client");
        OwnKey keys = new OwnKey(
                new RotatingKey(folder.resolve("client.crt"), folder.resolve("client.key"), _ -> {}, _ -> {}));

        String earlier = keys.getClientAliases("EC", new Principal[0])[0];
        TlsFixtures.write(second, folder, "client");
        String later = keys.getClientAliases("EC", new Principal[0])[0];

        assertThat(keys.getCertificateChain(earlier)).containsExactly(first.certificate());
        assertThat(keys.getCertificateChain(later)).containsExactly(second.certificate());
        assertThat(keys.getPrivateKey(earlier)).isNotEqualTo(keys.getPrivateKey(later));
    }
}
