package io.binnacle.etcd.tracing;

import io.binnacle.rpc.RpcMethod;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Traces a member's client calls and exports the spans to a collector. Thread-safe. */
public final class Tracing implements AutoCloseable {

    private static final double MILLION = 1e6;
    private static final long FLUSH_SECONDS = 3;
    /** Capped because a key can be as long as a request, and thousands of spans may be queued for export. */
    private static final int ATTRIBUTE_CHARS_MAX = 8192;

    private final Collector collector;
    private final SdkTracerProvider provider;
    private final Tracer calls;
    private final Tracer work;

    private Tracing(Collector collector, SdkTracerProvider provider) {
        this.collector = collector;
        this.provider = provider;
        this.calls = provider.get("io.binnacle.rpc");
        this.work = provider.get("go.etcd.io/etcd"); // queries for a member's internal spans use this name
    }

    /**
     * Starts tracing. Nothing is sent yet, so the collector need not be running.
     *
     * @param address the collector's {@code host:port}
     * @param instanceId empty for none
     * @param samplingPerMillion calls traced per million, among those whose client made no sampling decision
     * @param facts additional settings from the environment
     */
    public static Tracing start(
            String address, String serviceName, String instanceId, int samplingPerMillion, SenderFacts facts) {
        AttributesBuilder who = Attributes.builder();
        facts.attributes().forEach(who::put);
        who.put("service.name", serviceName);
        if (!instanceId.isEmpty()) who.put("service.instance.id", instanceId);
        Collector collector = new Collector(address, facts.headers());
        Sampler undecided =
                samplingPerMillion == 0 ? Sampler.alwaysOff() : Sampler.traceIdRatioBased(samplingPerMillion / MILLION);
        return new Tracing(
                collector,
                SdkTracerProvider.builder()
                        .setResource(Resource.create(who.build()))
                        .setSpanLimits(SpanLimits.builder()
                                .setMaxAttributeValueLength(ATTRIBUTE_CHARS_MAX)
                                .build())
                        .setSampler(Sampler.parentBased(undecided))
                        .addSpanProcessor(BatchSpanProcessor.builder(collector).build())
                        .build());
    }

    /** Wraps the methods so that their calls are traced. */
    public List<RpcMethod> follow(List<RpcMethod> methods) {
        return methods.stream()
                .map(method -> method.handledBy(call -> TracedCall.start(method, call, calls, work)))
                .toList();
    }

    /** Flushes the remaining spans if the collector was reachable on the last attempt. */
    @Override
    public void close() {
        if (collector.isMissing()) collector.close();
        provider.shutdown().join(FLUSH_SECONDS, TimeUnit.SECONDS);
        collector.close();
    }
}
