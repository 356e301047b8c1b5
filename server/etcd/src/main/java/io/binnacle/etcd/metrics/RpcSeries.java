package io.binnacle.etcd.metrics;

import io.binnacle.base.Code;
import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The grpc_server_* metrics, named as in the standard Go interceptor, and etcd's byte counters. Thread-safe. */
public final class RpcSeries implements RpcObserver, Series.Family {

    /** Upper bucket bounds for call durations, in seconds, as in the Prometheus client libraries. */
    private static final double[] BOUNDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    private final boolean extensive;
    private final Series series = new Series();
    private final TreeMap<String, MethodCounts> byLabels = new TreeMap<>(); // guarded by itself
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();

    /** {@code extensive} adds call durations, as requested by {@code --metrics=extensive}. */
    public RpcSeries(boolean extensive) {
        this.extensive = extensive;
        series.labelled(
                "grpc_server_handled_total",
                "counter",
                "Total number of RPCs completed on the server, regardless of success or failure.",
                this::handled);
        series.histograms(
                "grpc_server_handling_seconds",
                "Histogram of response latency (seconds) of gRPC that had been application-level handled by the"
                        + " server.",
                () -> extensive ? byMethod(one -> one.durations) : Map.of());
        series.labelled(
                "grpc_server_msg_received_total",
                "counter",
                "Total number of RPC stream messages received on the server.",
                () -> byMethod(one -> one.received));
        series.labelled(
                "grpc_server_msg_sent_total",
                "counter",
                "Total number of gRPC stream messages sent by the server.",
                () -> byMethod(one -> one.sent));
        series.labelled(
                "grpc_server_started_total",
                "counter",
                "Total number of RPCs started on the server.",
                () -> byMethod(one -> one.started));
        series.counter(
                "etcd_network_client_grpc_received_bytes_total",
                "The total number of bytes received from grpc clients.",
                receivedBytes::sum);
        series.counter(
                "etcd_network_client_grpc_sent_bytes_total",
                "The total number of bytes sent to grpc clients.",
                sentBytes::sum);
    }

    @Override
    public MethodObserver method(RpcMethod method, int loopIndex) {
        String labels = "grpc_method=\"" + method.method() + "\",grpc_service=\"" + method.service() + "\",grpc_type=\""
                + typeOf(method.kind()) + "\"";
        synchronized (byLabels) {
            return byLabels.computeIfAbsent(labels, same -> new MethodCounts());
        }
    }

    /** As in etcd, Lock and Election series appear with their first call; all others exist from startup. */
    private static boolean isUnusedRecipe(String labels, MethodCounts counts) {
        return labels.contains("grpc_service=\"v3") && counts.started.sum() == 0;
    }

    private static String typeOf(CallKind kind) {
        return switch (kind) {
            case UNARY -> "unary";
            case SERVER_STREAM -> "server_stream";
            case CLIENT_STREAM -> "client_stream";
            case BIDI -> "bidi_stream";
        };
    }

    private final class MethodCounts implements MethodObserver {
        final Histogram durations = new Histogram(BOUNDS);
        final LongAdder started = new LongAdder();
        final LongAdder received = new LongAdder();
        final LongAdder sent = new LongAdder();
        final LongAdder[] handled = new LongAdder[Code.values().length];

        MethodCounts() {
            for (int at = 0; at < handled.length; at++) handled[at] = new LongAdder();
        }

        @Override
        public void started() {
            started.increment();
        }

        @Override
        public void received(long bytes) {
            received.increment();
            receivedBytes.add(bytes);
        }

        @Override
        public void sent(long bytes) {
            sent.increment();
            sentBytes.add(bytes);
        }

        @Override
        public void handled(Code code, long took) {
            handled[code.number()].increment();
            if (extensive) durations.observeNanos(took);
        }
    }

    @Override
    public void write(StringBuilder out) {
        series.write(out);
    }

    private <V> Map<String, V> byMethod(Function<MethodCounts, V> part) {
        Map<String, V> parts = new LinkedHashMap<>();
        synchronized (byLabels) {
            byLabels.forEach((labels, one) -> {
                if (!isUnusedRecipe(labels, one)) parts.put(labels, part.apply(one));
            });
        }
        return parts;
    }

    private Map<String, LongAdder> handled() {
        Map<String, LongAdder> counts = new LinkedHashMap<>();
        byMethod(one -> one.handled).forEach((labels, byCode) -> {
            for (Code code : Code.values()) {
                counts.put("grpc_code=\"" + code.title() + "\"," + labels, byCode[code.number()]);
            }
        });
        return counts;
    }
}
