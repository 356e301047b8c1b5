package io.binnacle.etcdbrctl.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.json.Json;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebhookTest {
    @Test
    void aFailureIsPostedUntilAcceptedAndItsClassThenStaysQuiet(@TempDir Path folder) throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        AtomicInteger calls = new AtomicInteger();
        WebServer.Handler hook = request -> {
            if (calls.incrementAndGet() == 1) return Response.empty(503);
            Json body = Json.parse(request.body());
            received.add(body.get("class").text() + " " + body.get("text").text());
            return Response.empty(200);
        };
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        Path url = folder.resolve("url");
        try (WebServer server = WebServer.start(Invocations.LOOPBACK, Map.of("/hook", hook), Invocations.NO_LOG);
                Webhook webhook = new Webhook(url, "pod", new WebClient(Tls.SYSTEM), now::get, Invocations.NO_LOG)) {
            Files.writeString(url, "\uFEFFhttp://127.0.0.1:" + server.port() + "/hook\r\n");
            webhook.post(Failure.STORE, "\"first\"\n");
            webhook.post(Failure.STORE, "too soon");
            webhook.post(Failure.GAP, "other");
            now.set(Instant.EPOCH.plus(Webhook.QUIET));
            webhook.post(Failure.STORE, "later");
            now.set(Instant.EPOCH.minus(Duration.ofDays(60)));
            webhook.post(Failure.STORE, "set back");

            assertThat(received.poll(2, TimeUnit.MINUTES)).isEqualTo("store etcdbrctl (pod): \"first\"\n");
            assertThat(received.poll(2, TimeUnit.MINUTES)).isEqualTo("gap etcdbrctl (pod): other");
            assertThat(received.poll(2, TimeUnit.MINUTES)).isEqualTo("store etcdbrctl (pod): later");
            assertThat(received.poll(2, TimeUnit.MINUTES)).isEqualTo("store etcdbrctl (pod): set back");
        }
    }

    @Test
    void aMonitorPostsThroughTheProxyOfItsEnvironment(@TempDir Path folder) throws Exception {
        BlockingQueue<URI> targets = new LinkedBlockingQueue<>();
        WebServer.Handler hook = request -> {
            targets.add(request.target());
            return Response.empty(200);
        };
        try (WebServer server = WebServer.start(Invocations.LOOPBACK, Map.of("/hook", hook), Invocations.NO_LOG)) {
            String origin = "http://127.0.0.1:" + server.port();
            Path url = Files.writeString(folder.resolve("url"), origin + "/hook");
            try (Monitor monitor = Monitor.open(Invocations.of(
                    Monitor.flags(), Map.of("HTTP_PROXY", origin), "--failure-webhook-url-file=" + url))) {
                monitor.failed(Failure.STORE, "away");
                assertThat(targets.poll(2, TimeUnit.MINUTES))
                        .as("only a proxy is sent the whole URL")
                        .hasToString(origin + "/hook");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1/s3cret", "http://127.0.0.1/s3cret word", "file:///s3cret"})
    void aBadUrlIsRefusedAtTheStartWithoutBeingShown(String url, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("url"), url);

        assertThatThrownBy(() ->
                        Monitor.open(Invocations.of(Monitor.flags(), Map.of(), "--failure-webhook-url-file=" + file)))
                .hasMessageContaining("the URL in " + file)
                .hasMessageNotContaining("s3cret");
    }
}
