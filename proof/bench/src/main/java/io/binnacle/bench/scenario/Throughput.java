package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Load;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.MemoryWatch;
import io.binnacle.bench.process.Metrics;
import io.binnacle.bench.process.ProcReading;
import java.io.IOException;
import java.util.List;

/**
 * Measures maximum throughput: the request rate, and server CPU time and syncs per request.
 *
 * @param name the scenario name
 * @param about its description
 * @param warmUp the number of warm-up requests, at full scale
 * @param requests the number of requests measured, at full scale
 * @param writes whether each request creates a revision
 * @param source creates the load for a server
 */
record Throughput(String name, String about, long warmUp, long requests, boolean writes, Source source)
        implements Scenario {

    /** The prefix of the existing key that {@code get} and {@code txn} read. */
    static final String EXISTING = "bench/one/";

    static final int VALUE_BYTES = 256;

    @FunctionalInterface
    interface Source {
        Load of(Bed bed, MeasuredServer server) throws IOException;
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        try (MeasuredServer server = bed.fresh();
                MemoryWatch memory = server.watchMemory();
                Connection connection = Connection.to(server.clientPort());
                Load load = source.of(bed, server)) {
            connection.await(Request.put(EXISTING, VALUE_BYTES), 60);
            LoadResult warm = load.run(server, bed.scale().count(warmUp));
            Figures figures = measure(List.of(server), server, load, bed.scale().count(requests), writes);
            figures.less("peak anonymous MB", memory.peakBytes() / 1e6);
            figures.check(warm.failed() == 0, "warm-up: " + warm.failed() + " failed, " + warm.firstFailure());
            return figures;
        }
    }

    /**
     * Runs a load on one cluster member, reading all counters before and after. CPU time is summed over all members.
     */
    static Figures measure(
            List<MeasuredServer> cluster, MeasuredServer server, Load load, long requests, boolean writes)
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
        if (writes) figures.less("syncs/request", (metrics.syncs() - metricsBefore.syncs()) / requests);
        figures.less(
                "voluntary switches/request",
                (double) (after.voluntarySwitches() - before.voluntarySwitches()) / requests);
        figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
        long expected = writes ? result.answered() : 0;
        figures.check(
                grown == expected, "revision grew by " + grown + ", but " + expected + " writes were acknowledged");
        // If ranges are being counted, allow for one revision probe being counted between the two metrics readings.
        long ownProbes = load.method() == Method.RANGE ? 1 : 0;
        figures.check(
                okCalls >= result.answered() && okCalls <= result.answered() + ownProbes,
                "the server counted " + (long) okCalls + " successful calls, the client " + result.answered());
        return figures;
    }
}
