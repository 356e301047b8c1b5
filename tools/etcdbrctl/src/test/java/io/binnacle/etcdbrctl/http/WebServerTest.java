package io.binnacle.etcdbrctl.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebServerTest {
    private static final Map<String, WebServer.Handler> WHO =
            Map.of("/who", request -> Response.text(200, "certified " + request.certified()));

    private static Response ask(Tls tls, String origin, int bodyBytes) throws Exception {
        try (WebClient client = new WebClient(tls)) {
            return client.send(
                    "POST",
                    URI.create(origin + "/who"),
                    Map.of(),
                    Bytes.of(new byte[bodyBytes]),
                    Duration.ofMinutes(2));
        }
    }

    @Test
    void onlyATrustedCertificateCertifiesACaller(@TempDir Path folder) throws Exception {
        SelfSigned own = SelfSigned.in(folder, "server");
        SelfSigned friend = SelfSigned.in(folder, "friend");
        SelfSigned stranger = SelfSigned.in(folder, "stranger");
        try (WebServer server = WebServer.start(Invocations.LOOPBACK, own.trusting(friend), WHO, Invocations.NO_LOG)) {
            String origin = "https://127.0.0.1:" + server.port();

            assertThat(ask(friend.trusting(own), origin, 0).body().toUtf8()).isEqualTo("certified true");
            assertThat(ask(new Tls(null, Tls.authorities(own.certificate())), origin, 0)
                            .body()
                            .toUtf8())
                    .isEqualTo("certified false");
            assertThatThrownBy(() -> ask(stranger.trusting(own), origin, 0)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> ask(friend.trusting(stranger), origin, 0)).isInstanceOf(IOException.class);
            assertThat(ask(friend.trusting(SelfSigned.in(folder, "server")), origin, 0)
                            .status())
                    .as("after a rotation")
                    .isEqualTo(200);
        }
    }

    @Test
    void aLargeBodyIsRefused() throws Exception {
        try (WebServer server = WebServer.start(Invocations.LOOPBACK, WHO, Invocations.NO_LOG)) {
            assertThat(ask(Tls.SYSTEM, "http://127.0.0.1:" + server.port(), (16 << 10) + 1)
                            .status())
                    .isEqualTo(413);
        }
    }

    @Test
    void aPortThatIsTakenIsNamed() throws IOException {
        try (WebServer first = WebServer.start(Invocations.LOOPBACK, WHO, Invocations.NO_LOG)) {
            String address = "127.0.0.1:" + first.port();
            assertThatThrownBy(() -> WebServer.start(WebServer.address("flag", address), WHO, Invocations.NO_LOG))
                    .hasMessageStartingWith("cannot listen on " + address);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"8080", "127.0.0.1:", "127.0.0.1:65536", "127.0.0.1:-1"})
    void aMalformedAddressNamesItsFlag(String address) {
        assertThatThrownBy(() -> WebServer.address("flag", address)).hasMessageContaining("--flag must be HOST:PORT");
    }
}
