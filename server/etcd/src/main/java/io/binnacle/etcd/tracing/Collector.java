package io.binnacle.etcd.tracing;

import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.base.Threads;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.client.Status;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports spans to a collector using OTLP over plaintext gRPC. Transient failures are retried for half a minute, then
 * the spans are dropped. Only the first of consecutive failures and the recovery are logged. {@link #export} runs on
 * the single batching thread and may block it.
 */
final class Collector implements SpanExporter {

    private static final Logger LOG = LoggerFactory.getLogger(Collector.class);
    private static final String EXPORT = "/opentelemetry.proto.collector.trace.v1.TraceService/Export";
    private static final long EXPORT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_MILLIS_MIN = 1_000;
    private static final long PAUSE_MILLIS_MAX = 16_000;
    /** The status codes that OTLP defines as retryable. */
    private static final Set<Code> MOMENTARY = EnumSet.of(
            Code.UNAVAILABLE, Code.DEADLINE_EXCEEDED, Code.CANCELLED, Code.ABORTED, Code.OUT_OF_RANGE, Code.DATA_LOSS);

    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final int KEEPALIVE_MILLIS = 60_000;

    private final String address;
    private final Channel channel;
    private final SpanMessages messages = new SpanMessages();
    private final Map<String, String> headers;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean missing;
    private boolean failing;

    Collector(String address, Map<String, String> headers) {
        this.address = address;
        this.headers = headers;
        this.channel = new Channel(new ChannelSettings(
                List.of(Endpoint.of(address)),
                null,
                false,
                "",
                "binnacle",
                ANSWER_BYTES_MAX,
                KEEPALIVE_MILLIS,
                KEEPALIVE_MILLIS,
                false,
                Threads.platform("tracing", LOG::error).daemon().factory()));
    }

    /** Whether the last export attempt failed. */
    boolean isMissing() {
        return missing;
    }

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
        try {
            byte[] request = messages.request(spans);
            Status status = send(request);
            for (long pause = PAUSE_MILLIS_MIN;
                    pause <= PAUSE_MILLIS_MAX && MOMENTARY.contains(status.code());
                    pause *= 2) {
                missing = true;
                if (closed.await(pause, TimeUnit.MILLISECONDS)) break;
                status = send(request);
            }
            return taken(status);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return CompletableResultCode.ofFailure();
        }
    }

    private Status send(byte[] request) throws InterruptedException {
        Call call = channel.start(EXPORT, headers, System.nanoTime() + EXPORT_NANOS_MAX);
        call.send(request, true);
        while (call.take() != null) {} // reports of rejected spans are not actionable
        return Check.present(call.status());
    }

    private CompletableResultCode taken(Status status) {
        boolean fails = !status.ok();
        if (fails && !failing) {
            LOG.atWarn()
                    .addKeyValue("address", address)
                    .addKeyValue("error", status.toString())
                    .log("traces export failed; spans are dropped");
        }
        if (!fails && failing) LOG.atInfo().addKeyValue("address", address).log("traces export recovered");
        failing = fails;
        missing = fails;
        return fails ? CompletableResultCode.ofFailure() : CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
        return CompletableResultCode.ofSuccess(); // nothing is buffered here
    }

    @Override
    public CompletableResultCode shutdown() {
        closed.countDown();
        channel.close();
        return CompletableResultCode.ofSuccess();
    }
}
