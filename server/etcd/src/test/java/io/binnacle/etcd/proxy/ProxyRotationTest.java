package io.binnacle.etcd.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Ports;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.rpc.TlsFixtures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proxy picks up a replaced client certificate, unless that would log all its clients in as one user. */
@LongTest
@Covers(seconds = 5, paths = "etcd/proxy/")
class ProxyRotationTest {
    private final Path folder;

    ProxyRotationTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private Certificate install(String name, String commonName) throws Exception {
        return TlsFixtures.write(TlsFixtures.selfSigned(commonName), folder, name)
                .certificate();
    }

    private static Certificate nextClient(ServerSocket member) throws IOException {
        try (SSLSocket socket = (SSLSocket) member.accept()) {
            socket.setSoTimeout(60_000);
            socket.setNeedClientAuth(true);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    @Test
    void aNewCertificateIsPresentedUnlessItHasACommonName() throws Exception {
        install("member", "member");
        Certificate first = install("proxy", "");
        SSLContext tls = new ClientFiles(file("member.crt"), file("member.key"), "", true).context();
        try (ServerSocket member =
                tls.getServerSocketFactory().createServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            member.setSoTimeout(60_000);
            int port = Ports.reserve();
            List<String> line = List.of(
                    "grpc-proxy",
                    "start",
                    "--listen-addr=127.0.0.1:" + port,
                    "--endpoints=https://127.0.0.1:" + member.getLocalPort(),
                    "--cert=" + file("proxy.crt"),
                    "--key=" + file("proxy.key"),
                    "--insecure-skip-tls-verify");
            CompletableFuture<Boolean> serving = new CompletableFuture<>();
            Thread proxy = Thread.ofPlatform()
                    .daemon()
                    .start(() -> new ProxyCommand(System.out, System.err, () -> serving.complete(true)).run(line));
            FutureTask<Void> asking = new FutureTask<>(
                    () -> { // the proxy dials only while somebody needs a member
                        serving.get();
                        HttpRequest health = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health"))
                                .build();
                        try (HttpClient http = HttpClient.newHttpClient()) {
                            while (true) http.send(health, HttpResponse.BodyHandlers.discarding());
                        }
                    });
            Thread.startVirtualThread(asking);
            try {
                assertThat(nextClient(member)).isEqualTo(first);
                install("proxy", "root");
                assertThat(nextClient(member)).isEqualTo(first);
                Certificate second = install("proxy", "");
                assertThat(nextClient(member)).isEqualTo(second);
            } finally {
                asking.cancel(true);
                proxy.interrupt();
            }
        }
    }
}
