package io.binnacle.bench.process;

import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** One reading of a server's {@code /metrics}, in the Prometheus text format. Immutable. */
public final class Metrics {

    /** Metrics that count log syncs: ours, then etcd's. The first one that a server exposes is used. */
    private static final List<String> SYNCS =
            List.of("binnacle_wal_syncs_total", "etcd_disk_wal_fsync_duration_seconds_count");

    private final List<String> lines;

    Metrics(String text) {
        lines = text.lines().filter(line -> !line.startsWith("#")).toList();
    }

    static Metrics scrape(int port) throws IOException {
        return new Metrics(new String(Http1.get(port, "/metrics").body(), StandardCharsets.UTF_8));
    }

    /** The number of log syncs so far. */
    public double syncs() {
        for (String name : SYNCS) {
            if (lines.stream().anyMatch(line -> isSeries(line, name))) return sum(name);
        }
        return Double.NaN;
    }

    /** The number of successful unary calls to a method so far. */
    public double okCalls(String method) {
        return sum("grpc_server_handled_total", "grpc_code=\"OK\"", "grpc_method=\"" + method + "\"");
    }

    /** The sum of all series with this name and all the given labels; 0 if none match. */
    public double sum(String name, String... labels) {
        return lines.stream()
                .filter(line -> isSeries(line, name) && Stream.of(labels).allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static boolean isSeries(String line, String name) {
        return line.startsWith(name) && line.length() > name.length() && " {".indexOf(line.charAt(name.length())) >= 0;
    }
}
