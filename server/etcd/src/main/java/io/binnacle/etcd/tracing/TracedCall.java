package io.binnacle.etcd.tracing;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.CallTrace;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.TappedReceiver;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Set;

/**
 * Wraps the transport's call while it is traced, holding the call's span and the spans of the work within it. Confined
 * to the call's event loop.
 */
final class TracedCall implements ForwardingCall, CallTrace {

    /**
     * Maximum number of work spans open at once in one call, such as a stream's watchers. Further spans are not
     * recorded.
     */
    private static final int OPEN_MAX = 100;

    /** The codes that OpenTelemetry's conventions treat as a server's errors rather than a client's. */
    private static final Set<Code> FAULTS = EnumSet.of(
            Code.UNKNOWN, Code.DEADLINE_EXCEEDED, Code.UNIMPLEMENTED, Code.INTERNAL, Code.UNAVAILABLE, Code.DATA_LOSS);

    private static final TextMapGetter<Metadata> FIELDS =
            (metadata, name) -> metadata == null ? null : metadata.get(name);

    private final Call call;
    private final Tracer tracer;
    private final Span span;
    private final Context context;
    private final ArrayDeque<Span> open = new ArrayDeque<>();
    private int unrecorded;

    private TracedCall(Call call, Tracer tracer, Span span, Context parent) {
        this.call = call;
        this.tracer = tracer;
        this.span = span;
        this.context = parent.with(span);
    }

    /** Starts a call, tracing it if the client requests that or the sampler selects it. */
    static CallReceiver start(RpcMethod method, Call call, Tracer calls, Tracer work) {
        Context parent = W3CTraceContextPropagator.getInstance().extract(Context.root(), call.headers(), FIELDS);
        String name = method.service() + "/" + method.method();
        SpanBuilder builder = calls.spanBuilder(name)
                .setParent(parent)
                .setSpanKind(SpanKind.SERVER)
                .setAttribute("rpc.method", name)
                .setAttribute("rpc.system.name", "grpc");
        Span span = builder.startSpan();
        if (!span.isRecording()) return method.handler().start(call);
        String local = call.localAddress();
        int colon = local.lastIndexOf(':');
        if (colon > 0) {
            span.setAttribute(
                    "server.address", local.substring(0, colon).replace("[", "").replace("]", ""));
            span.setAttribute("server.port", Long.parseLong(local.substring(colon + 1)));
        }
        TracedCall traced = new TracedCall(call, work, span, parent);
        return new TappedReceiver(method.handler().start(traced), unused -> {}, traced::over);
    }

    @Override
    public Call delegate() {
        return call;
    }

    @Override
    public void begins(String work, Bytes request) {
        WorkFacts facts = span.isRecording() ? WorkFacts.of(work, request) : null;
        if (facts == null) return;
        if (open.size() == OPEN_MAX) {
            unrecorded++;
            return;
        }
        open.push(tracer.spanBuilder(facts.name())
                .setParent(context)
                .setAllAttributes(facts.attributes())
                .startSpan());
    }

    @Override
    public void reaches(String step) {
        Span inner = open.peek();
        (inner == null ? span : inner).addEvent(step);
    }

    @Override
    public void ends() {
        if (unrecorded > 0) {
            unrecorded--;
        } else if (!open.isEmpty()) {
            open.pop().end();
        }
    }

    private void over(Status status) {
        if (!span.isRecording()) return; // already ended
        open.forEach(Span::end);
        open.clear();
        span.setAttribute("rpc.response.status_code", status.code().name());
        if (FAULTS.contains(status.code())) span.setStatus(StatusCode.ERROR, status.message());
        span.end();
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        call.finish(status, trailers);
        over(status);
    }

    @Override
    public CallTrace trace() {
        return this;
    }
}
