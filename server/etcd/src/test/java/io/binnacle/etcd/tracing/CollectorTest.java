package io.binnacle.etcd.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests an initially busy collector, and the request data that comes from the environment. */
@Timeout(60)
class CollectorTest {

    private static final Status BUSY = new Status(Code.UNAVAILABLE, "no time");

    private final List<String> keys = new CopyOnWriteArrayList<>();
    private final CountDownLatch asked = new CountDownLatch(1);
    private volatile int refused;
    private volatile Status refusal = BUSY;

    @AutoClose
    private final TestServer server = new TestServer()
            .serve(new RpcMethod(
                    "opentelemetry.proto.collector.trace.v1.TraceService",
                    "Export",
                    CallKind.UNARY,
                    TestServer.onMessage(this::export)));

    private void export(Call call, Bytes message) {
        keys.add(String.valueOf(call.headers().get("api-key")));
        asked.countDown();
        if (keys.size() > refused) call.send(Bytes.EMPTY);
        call.finish(keys.size() > refused ? Status.OK : refusal);
    }

    @Test
    void whatACollectorHasNoTimeForIsSentAgainWithTheSameHeaders() throws Exception {
        refused = 1;
        Collector collector = new Collector("127.0.0.1:" + server.port(), Map.of("api-key", "k1"));

        assertThat(collector.export(List.of()).isSuccess()).isTrue();
        assertThat(keys).containsExactly("k1", "k1");
        assertThat(collector.isMissing()).isFalse();
        collector.shutdown();
    }

    @Test
    void whatACollectorDoesNotWantIsNotSentAgain() throws Exception {
        refused = 9;
        refusal = new Status(Code.INVALID_ARGUMENT, "no spans");
        Collector collector = new Collector("127.0.0.1:" + server.port(), Map.of());

        assertThat(collector.export(List.of()).isSuccess()).isFalse();
        assertThat(keys).hasSize(1);
        collector.shutdown();
    }

    @Test
    void aMemberThatEndsWaitsForNoCollector() throws Exception {
        refused = 9;
        Collector collector = new Collector("127.0.0.1:" + server.port(), Map.of());
        Thread batches = Thread.ofPlatform().start(() -> collector.export(List.of()));
        assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();

        collector.shutdown();

        assertThat(batches.join(Duration.ofSeconds(10))).isTrue();
    }

    @Test
    void theEnvironmentNamesHeadersAndAttributes() {
        SenderFacts facts = SenderFacts.of(Map.of(
                "OTEL_EXPORTER_OTLP_HEADERS",
                "Api-Key=a%20b+c, x=1=2,broken,=none",
                "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
                "x=3",
                "OTEL_RESOURCE_ATTRIBUTES",
                "deployment.environment=test,zone=%zz"));

        assertThat(facts.headers()).containsExactlyInAnyOrderEntriesOf(Map.of("api-key", "a b+c", "x", "3"));
        assertThat(facts.attributes())
                .containsExactlyInAnyOrderEntriesOf(Map.of("deployment.environment", "test", "zone", "%zz"));
        assertThat(SenderFacts.of(Map.of()).headers()).isEmpty();
    }
}
