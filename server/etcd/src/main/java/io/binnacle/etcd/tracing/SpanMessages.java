package io.binnacle.etcd.tracing;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.AttributeType;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Encodes spans as OTLP's ExportTraceServiceRequest ({@code opentelemetry/proto/trace/v1/trace.proto}). Confined to one
 * thread.
 */
final class SpanMessages {

    /** Span flags: the first marks the second as valid; the second means that the parent is in another process. */
    private static final int HAS_IS_REMOTE = 0x100;

    private static final int IS_REMOTE = 0x200;
    /** Span kinds, and the only status code that is sent. */
    private static final int INTERNAL = 1;

    private static final int SERVER = 2;
    private static final int ERROR = 2;

    private final ProtoWriter out = new ProtoWriter(1 << 14);

    /** Encodes all spans into one request, grouped by resource and instrumentation scope. */
    byte[] request(Collection<SpanData> spans) {
        Map<Resource, Map<InstrumentationScopeInfo, List<SpanData>>> groups = spans.stream()
                .collect(Collectors.groupingBy(
                        SpanData::getResource,
                        LinkedHashMap::new,
                        Collectors.groupingBy(
                                SpanData::getInstrumentationScopeInfo,
                                LinkedHashMap::new,
                                Collectors.toCollection(ArrayList::new))));
        out.reset();
        groups.forEach((resource, scopes) -> {
            int group = out.begin(1);
            int described = out.begin(1);
            attributes(1, resource.getAttributes());
            out.end(described);
            scopes.forEach(this::scope);
            out.end(group);
        });
        return out.toBytes().toByteArray();
    }

    private void scope(InstrumentationScopeInfo scope, List<SpanData> spans) {
        int group = out.begin(2);
        int described = out.begin(1);
        out.unlessEmpty(1, scope.getName());
        out.end(described);
        spans.forEach(this::span);
        out.end(group);
    }

    private void span(SpanData span) {
        SpanContext own = span.getSpanContext();
        SpanContext parent = span.getParentSpanContext();
        int message = out.begin(2);
        out.bytesField(1, Bytes.of(own.getTraceIdBytes()));
        out.bytesField(2, Bytes.of(own.getSpanIdBytes()));
        out.unlessEmpty(3, text(own.getTraceState()));
        if (parent.isValid()) out.bytesField(4, Bytes.of(parent.getSpanIdBytes()));
        out.unlessEmpty(5, span.getName());
        out.varintField(6, span.getKind() == SpanKind.SERVER ? SERVER : INTERNAL);
        fixed64(7, span.getStartEpochNanos());
        fixed64(8, span.getEndEpochNanos());
        attributes(9, span.getAttributes());
        span.getEvents().forEach(this::event);
        status(span.getStatus());
        fixed32(16, (own.getTraceFlags().asByte() & 0xff) | HAS_IS_REMOTE | (parent.isRemote() ? IS_REMOTE : 0));
        out.end(message);
    }

    private static String text(TraceState state) {
        return state.asMap().entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(","));
    }

    private void event(EventData event) {
        int message = out.begin(11);
        fixed64(1, event.getEpochNanos());
        out.unlessEmpty(2, event.getName());
        out.end(message);
    }

    private void status(StatusData status) {
        int message = out.begin(15);
        out.unlessEmpty(2, status.getDescription());
        if (status.getStatusCode() == StatusCode.ERROR) out.varintField(3, ERROR);
        out.end(message);
    }

    private void attributes(int field, Attributes attributes) {
        attributes.forEach((key, value) -> attribute(field, key, value));
    }

    private void attribute(int field, AttributeKey<?> key, Object value) {
        int pair = out.begin(field);
        out.unlessEmpty(1, key.getKey());
        int any = out.begin(2);
        AttributeType type = key.getType();
        switch (value) {
            case String text -> out.bytesField(1, Bytes.utf8(text));
            case Boolean flag -> out.varintField(2, flag ? 1 : 0);
            case Long number -> out.varintField(3, number);
            default -> throw new Check.BrokenInvariant("unsupported attribute type " + type);
        }
        out.end(any);
        out.end(pair);
    }

    private void fixed64(int field, long value) {
        out.tag(field, Wire.FIXED64);
        out.bigEndian(Long.reverseBytes(value));
    }

    private void fixed32(int field, int value) {
        out.tag(field, Wire.FIXED32);
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) out.single(value >>> shift);
    }
}
