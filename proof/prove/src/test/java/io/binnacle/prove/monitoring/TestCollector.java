package io.binnacle.prove.monitoring;

import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.wire.RawCalls;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A collector that implements the OpenTelemetry protocol and records the spans it receives. Thread-safe. */
final class TestCollector implements AutoCloseable {
    private final List<ResourceSpans> received = new CopyOnWriteArrayList<>();
    private final Server server;

    TestCollector() throws IOException {
        MethodDescriptor<byte[], byte[]> export = MethodDescriptor.newBuilder(RawCalls.BYTES, RawCalls.BYTES)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("opentelemetry.proto.collector.trace.v1.TraceService/Export")
                .build();
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder("opentelemetry.proto.collector.trace.v1.TraceService")
                        .addMethod(export, ServerCalls.asyncUnaryCall(this::take))
                        .build())
                .build()
                .start();
    }

    private void take(byte[] request, StreamObserver<byte[]> response) {
        try {
            received.addAll(ExportTraceServiceRequest.parseFrom(request).getResourceSpansList());
        } catch (IOException e) {
            throw new UncheckedIOException("a malformed export request", e);
        }
        response.onNext(new byte[0]);
        response.onCompleted();
    }

    String address() {
        return ServerSetup.LOOPBACK + ":" + server.getPort();
    }

    /** The senders of spans, one per line. */
    List<String> senders() {
        return received.stream()
                .map(sent -> facts(sent.getResource().getAttributesList()))
                .distinct()
                .toList();
    }

    /** A trace's spans in start order, one per line. */
    List<String> spans(String traceId) {
        List<Span> spans = new ArrayList<>();
        for (ResourceSpans sent : received) {
            for (ScopeSpans scope : sent.getScopeSpansList()) {
                scope.getSpansList().stream()
                        .filter(span -> hex(span.getTraceId().toByteArray()).equals(traceId))
                        .forEach(spans::add);
            }
        }
        spans.sort(Comparator.comparingLong(Span::getStartTimeUnixNano));
        return spans.stream().map(span -> line(span, spans)).toList();
    }

    long traces() {
        return received.stream()
                .flatMap(sent -> sent.getScopeSpansList().stream())
                .flatMap(scope -> scope.getSpansList().stream())
                .map(Span::getTraceId)
                .distinct()
                .count();
    }

    private static String line(Span span, List<Span> all) {
        String parent = all.stream()
                .filter(other -> other.getSpanId().equals(span.getParentSpanId()))
                .map(Span::getName)
                .findFirst()
                .orElse(hex(span.getParentSpanId().toByteArray()));
        String events = span.getEventsList().stream().map(Span.Event::getName).collect(Collectors.joining(", "));
        return span.getName() + " in " + parent + " {" + facts(span.getAttributesList()) + "} [" + events + "] "
                + span.getKind().name().substring("SPAN_KIND_".length()) + " "
                + span.getStatus().getCode().name().substring("STATUS_CODE_".length())
                + " " + Integer.toHexString(span.getFlags()) + " " + span.getTraceState();
    }

    private static String facts(List<KeyValue> attributes) {
        return attributes.stream()
                .filter(fact -> !fact.getKey().equals("server.port"))
                .map(fact -> fact.getKey() + "=" + text(fact.getValue()))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String text(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> '"' + value.getStringValue() + '"';
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case INT_VALUE -> Long.toString(value.getIntValue());
            default -> value.getValueCase().name();
        };
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
