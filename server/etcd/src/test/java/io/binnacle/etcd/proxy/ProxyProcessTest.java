package io.binnacle.etcd.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.base.TcpRelay;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.etcd.MemberUnderTest;
import io.binnacle.etcd.ThreadDeaths;
import io.binnacle.proxy.grpc.Upstream;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.server.boot.EmbeddedMember;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a complete {@code etcd grpc-proxy} in-process. */
@Tag("slow")
class ProxyProcessTest {
    private static final Duration SLOWNESS = Duration.ofMillis(1_500); // longer than the health check timeout

    /** The response to a new proxy's first health request. */
    private static HttpResponse<String> firstHealth(String endpoint) throws Exception {
        int port = Ports.reserve();
        CompletableFuture<Boolean> serving = new CompletableFuture<>();
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Thread proxy = Thread.ofPlatform().daemon().name("proxy").start(() -> {
            int exit = new ProxyCommand(said, new PrintStream(said, true), () -> serving.complete(true))
                    .run(List.of(
                            "grpc-proxy",
                            "start",
                            "--listen-addr=127.0.0.1:" + port,
                            "--endpoints=" + endpoint,
                            "--insecure-skip-tls-verify"));
            serving.completeExceptionally(new AssertionError(exit + ": " + said));
        });
        try {
            serving.get(60, TimeUnit.SECONDS);
            return HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
        } finally {
            proxy.interrupt();
        }
    }

    @Test
    void theFirstQuestionAboutHealthFindsTheWayToASecuredMemberOpen(@TempDir Path directory) throws Exception {
        int client = Ports.reserve();
        try (EmbeddedMember member = MemberUnderTest.start(
                        directory,
                        Ports.reserve(),
                        Ports.reserve(),
                        "--listen-client-urls=https://127.0.0.1:" + client,
                        "--auto-tls",
                        "--advertise-client-urls=https://127.0.0.1:" + client);
                TcpRelay way = new TcpRelay(client).silentAtFirst(SLOWNESS)) {
            assertThat(member.ready()).isCompleted();

            HttpResponse<String> health = firstHealth("https://127.0.0.1:" + way.port());

            assertThat(health.body()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
            assertThat(health.statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aProxyWithoutMembersStartsAsWell() throws Exception {
        assertThat(firstHealth("127.0.0.1:" + Ports.reserve()).statusCode()).isEqualTo(503);
    }

    @Test
    void aHealthCheckThatDiesIsAnsweredAndReported() throws Exception {
        ThreadFactory exhausted = unused -> {
            throw new OutOfMemoryError(ThreadDeaths.FAULT);
        };
        List<Endpoint> nobody = List.of(Endpoint.of("127.0.0.1:" + Ports.reserve()));
        FakeExchange exchange = new FakeExchange("GET", "/health", Metadata.EMPTY);
        try (ThreadDeaths deaths = new ThreadDeaths("health");
                Upstream broken = new Upstream(
                        new ChannelSettings(nobody, null, false, "", "test", 100, 0, 1, false, exhausted), 100)) {
            ProxyHttp.health(exchange, broken);

            assertThat(deaths.reported()).hasMessage(ThreadDeaths.FAULT);
            assertThat(exchange.status).isEqualTo(500);
        }
    }
}
