package io.binnacle.etcd.metrics;

import io.binnacle.base.Code;
import io.binnacle.base.metrics.Series;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The grpc_server_* metrics, named as in the standard Go interceptor, and etcd's byte counters. Thread-safe. */
public final class RpcSeries implements RpcObserver, Series.Family {

    /** Upper bucket bounds for call durations, in seconds, as in the Prometheus client libraries. */
    private static final double[] BOUNDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    private static final double NANOS_PER_SECOND = 1e9;

    private final boolean extensive;
    private final TreeMap<String, MethodCounts> byLabels = new TreeMap<>(); // guarded by itself
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();

    /** {@code extensive} adds call durations, as requested by {@code --metrics=extensive}. */
    public RpcSeries(boolean extensive) {
        this.extensive = extensive;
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
        final LongAdder[] durations = new LongAdder[extensive ? BOUNDS.length + 1 : 0];
        final LongAdder nanos = new LongAdder();
        final LongAdder started = new LongAdder();
        final LongAdder received = new LongAdder();
        final LongAdder sent = new LongAdder();
        final LongAdder[] handled = new LongAdder[Code.values().length];

        MethodCounts() {
            for (int at = 0; at < handled.length; at++) handled[at] = new LongAdder();
            for (int at = 0; at < durations.length; at++) durations[at] = new LongAdder();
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
            if (durations.length == 0) return;
            int at = 0;
            while (at < BOUNDS.length && took / NANOS_PER_SECOND > BOUNDS[at]) at++;
            durations[at].increment();
            nanos.add(took);
        }
    }

    @Override
    public void write(StringBuilder out) {
        Map<String, MethodCounts> methods;
        synchronized (byLabels) {
            methods = new TreeMap<>(byLabels);
        }
        methods.entrySet().removeIf(method -> isUnusedRecipe(method.getKey(), method.getValue()));
        Series.head(
                out,
                "grpc_server_handled_total",
                "counter",
                "Total number of RPCs completed on the server, regardless of success or failure.");
        methods.forEach((labels, one) -> {
            for (Code code : Code.values()) {
                double count = one.handled[code.number()].doubleValue();
                Series.line(out, "grpc_server_handled_total", "grpc_code=\"" + code.title() + "\"," + labels, count);
            }
        });
        if (extensive) writeDurations(out, methods);
        write(
                out,
                "grpc_server_msg_received_total",
                "Total number of RPC stream messages received on the server.",
                methods,
                one -> one.received);
        write(
                out,
                "grpc_server_msg_sent_total",
                "Total number of gRPC stream messages sent by the server.",
                methods,
                one -> one.sent);
        write(
                out,
                "grpc_server_started_total",
                "Total number of RPCs started on the server.",
                methods,
                one -> one.started);
        Series.head(
                out,
                "etcd_network_client_grpc_received_bytes_total",
                "counter",
                "The total number of bytes received from grpc clients.");
        Series.line(out, "etcd_network_client_grpc_received_bytes_total", "", (double) receivedBytes.sum());
        Series.head(
                out,
                "etcd_network_client_grpc_sent_bytes_total",
                "counter",
                "The total number of bytes sent to grpc clients.");
        Series.line(out, "etcd_network_client_grpc_sent_bytes_total", "", (double) sentBytes.sum());
    }

    private static void writeDurations(StringBuilder out, Map<String, MethodCounts> methods) {
        String name = "grpc_server_handling_seconds";
        Series.head(
                out,
                name,
                "histogram",
                "Histogram of response latency (seconds) of gRPC that had been application-level handled by the"
                        + " server.");
        methods.forEach((labels, one) -> {
            double below = 0;
            for (int at = 0; at <= BOUNDS.length; at++) {
                below += one.durations[at].sum();
                String bound = at < BOUNDS.length ? Series.number(BOUNDS[at]) : "+Inf";
                Series.line(out, name + "_bucket", labels + ",le=\"" + bound + "\"", below);
            }
            Series.line(out, name + "_sum", labels, one.nanos.sum() / NANOS_PER_SECOND);
            Series.line(out, name + "_count", labels, below);
        });
    }

    private static void write(
            StringBuilder out,
            String name,
            String help,
            Map<String, MethodCounts> methods,
            Function<MethodCounts, LongAdder> value) {
        Series.head(out, name, "counter", help);
        methods.forEach(
                (labels, one) -> Series.line(out, name, labels, value.apply(one).doubleValue()));
    }
}
