package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Load;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.Metrics;
import io.binnacle.bench.process.ProcReading;
import java.io.IOException;
import java.util.List;

/** Measures the greatest rate of writes, with the servers' CPU time and syncs for each. */
final class Throughput {

    private Throughput() {}

    /**
     * Runs a load on one cluster member, reading all counters before and after. CPU time is summed over all members.
     */
    static Figures measure(List<MeasuredServer> cluster, MeasuredServer server, Load load, long requests)
            throws IOException, InterruptedException {
        long revisionBefore = ServerState.revision(server);
        Metrics metricsBefore = server.metrics();
        ProcReading before = ProcReading.sum(cluster);
        LoadResult result = load.run(server, requests);
        ProcReading after = ProcReading.sum(cluster);
        Metrics metrics = server.metrics();
        long grown = ServerState.revision(server) - revisionBefore;
        double okCalls = metrics.okCalls(load.method().shortName())
                - metricsBefore.okCalls(load.method().shortName());

        Figures figures = new Figures();
        figures.more("requests/s", result.perSecond());
        figures.less("server CPU µs/request", (after.cpuNanos() - before.cpuNanos()) / 1e3 / requests);
        figures.latency("latency ", result);
        figures.less("latency worst ms", result.millis(100));
        figures.less("syncs/request", (metrics.syncs() - metricsBefore.syncs()) / requests);
        figures.less(
                "voluntary switches/request",
                (double) (after.voluntarySwitches() - before.voluntarySwitches()) / requests);
        figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
        figures.check(
                grown == result.answered(),
                "revision grew by " + grown + ", but " + result.answered() + " writes were acknowledged");
        figures.check(
                okCalls == result.answered(),
                "the server counted " + (long) okCalls + " successful calls, the client " + result.answered());
        return figures;
    }
}
