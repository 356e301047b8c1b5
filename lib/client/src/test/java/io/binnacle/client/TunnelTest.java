package io.binnacle.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TunnelTest {
    private static final int PATIENCE_MILLIS = 30_000;

    @AutoClose
    private final ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    TunnelTest() throws IOException {}

    /** Responds to one request, and returns its lines once the client has hung up. */
    private Future<List<String>> responding(String response) {
        FutureTask<List<String>> served = new FutureTask<>(() -> {
            try (Socket socket = proxy.accept()) {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
                List<String> request =
                        in.lines().takeWhile(line -> !line.isEmpty()).toList();
                socket.getOutputStream().write(response.getBytes(ISO_8859_1));
                in.transferTo(Writer.nullWriter());
                return request;
            }
        });
        ClientThreads.start(served);
        return served;
    }

    private Socket dial(String target, int millisMax) throws IOException {
        Endpoint endpoint = Endpoint.of(target);
        var settings = new ChannelSettings(List.of(endpoint), null, false, "", "test", 1, 0, 1, false, Thread::new)
                .in(Map.of("HTTPS_PROXY", "http://user:secret@127.0.0.1:" + proxy.getLocalPort()));
        return Tunnel.dial(endpoint, settings, millisMax);
    }

    @Test
    void theProxyGetsTheNameAndTheLoginAndWhatFollowsItsResponseIsKept() throws Exception {
        Future<List<String>> request = responding("HTTP/1.1 200 Connection established\r\nVia: x\r\n\r\nearly");

        try (Socket socket = dial("http://etcd.test:2379", PATIENCE_MILLIS)) {
            assertThat(socket.getInputStream().readNBytes(5))
                    .asString(ISO_8859_1)
                    .isEqualTo("early");
        }
        assertThat(request.get())
                .containsExactly(
                        "CONNECT etcd.test:2379 HTTP/1.1",
                        "Host: etcd.test:2379",
                        "User-Agent: test",
                        "Proxy-Authorization: Basic dXNlcjpzZWNyZXQ=");
    }

    @Test
    void aRefusalNamesTheProxyAndHangsUp() throws Exception {
        Future<List<String>> request = responding("HTTP/1.0 407 Who\033are you\n\n");

        assertThatThrownBy(() -> dial("etcd.test:2379", PATIENCE_MILLIS))
                .hasMessage("the proxy 127.0.0.1:" + proxy.getLocalPort() + " in HTTPS_PROXY does not lead to"
                        + " etcd.test:2379: it responded \"HTTP/1.0 407 Who\\x1bare you\"");
        assertThat(request.get()).isNotEmpty();
    }

    @Test
    void anEndlessResponseIsGivenUp() {
        var unused = responding("HTTP/1.1 200 OK\r\n" + "Via: x\r\n".repeat(3000));

        assertThatThrownBy(() -> dial("etcd.test:2379", PATIENCE_MILLIS)).hasMessageContaining("longer than");
    }

    @Test
    void aSilentProxyIsGivenUp() {
        assertThatThrownBy(() -> dial("etcd.test:2379", 100)).hasMessageContaining("timed out");
    }

    @Test
    void anEndpointCannotAddToTheRequest() {
        assertThatThrownBy(() -> dial("etcd.test\r\nx:2379", PATIENCE_MILLIS))
                .hasMessageEndingWith("invalid host name");
    }
}
