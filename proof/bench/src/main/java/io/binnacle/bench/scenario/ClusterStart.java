package io.binnacle.bench.scenario;

import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ProcReading;
import java.io.IOException;
import java.util.List;

/** Starts three new members at once, without and with TLS. */
final class ClusterStart implements Scenario {
    private static final int MEMBERS = 3;

    @Override
    public String name() {
        return "start-three";
    }

    @Override
    public String about() {
        return "three new members start at once, in plaintext and with --auto-tls --peer-auto-tls";
    }

    @Override
    public Figures run(Bed bed) throws IOException {
        Figures figures = new Figures();
        measure(bed.cluster(MEMBERS, List.of(), _ -> bed.command()), "plain", figures);
        measure(bed.cluster(MEMBERS, List.of("--auto-tls", "--peer-auto-tls"), _ -> bed.command()), "TLS", figures);
        return figures;
    }

    private static void measure(List<MeasuredServer> cluster, String kind, Figures figures) throws IOException {
        try {
            long nanos = cluster.stream()
                    .mapToLong(MeasuredServer::servingNanos)
                    .max()
                    .orElseThrow();
            figures.less(kind + ": start to all healthy ms", nanos / 1e6);
            figures.less(kind + ": CPU of each ms", ProcReading.sum(cluster).cpuNanos() / 1e6 / MEMBERS);
        } finally {
            cluster.forEach(MeasuredServer::kill);
            cluster.forEach(MeasuredServer::close);
        }
    }
}
