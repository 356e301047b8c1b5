package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.Metrics;
import io.binnacle.bench.process.ProcReading;
import java.io.IOException;
import java.util.List;

/** A small cluster's ordinary day: young, after a burst, and idle. */
final class Everyday implements Scenario {

    static final String PREFIX = "bench/everyday/";
    static final Request PUT = Request.put(PREFIX, 2048);
    private static final Request GET = Request.get(PREFIX, false);
    static final int KEYS = 1_000;
    private static final int PER_SECOND = 100;
    private static final int BURST_FACTOR = 12;

    @Override
    public String name() {
        return "everyday";
    }

    @Override
    public String about() {
        return "three members whose syncs take 2 ms longer, a watch on each, and a client that knows all three: 100"
                + " puts of 2 KB and 100 linearizable gets a second. \"Young\" is the first 20 s. \"Warm\" is the 20 s"
                + " that end two minutes after a burst, which is 100 s at twelve times the load and stores 250 MB."
                + " \"Idle\" is the next two minutes, with no request. CPU and memory are per member";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Figures figures = new Figures();
        try (SlowDisks cluster = new SlowDisks(bed)) {
            cluster.delayAll(2);
            for (int port : cluster.ports()) cluster.watch(port, PREFIX);
            Day day = new Day(bed.scale(), cluster);
            figures.add("young: ", day.load(PER_SECOND, 0, 20));
            figures.add("burst: ", day.load(BURST_FACTOR * PER_SECOND, 0, 100));
            figures.add("warm: ", day.load(PER_SECOND, 100, 20));
            figures.add("idle: ", day.costs(120));
        }
        return figures;
    }

    private record Day(Scale scale, SlowDisks cluster) {

        Figures load(int perSecond, int unmeasuredSeconds, int seconds) throws IOException, InterruptedException {
            try (PacedLoop writes = paced(PUT, perSecond);
                    PacedLoop reads = paced(GET, perSecond)) {
                scale.pass(unmeasuredSeconds);
                var _ = writes.phase();
                var _ = reads.phase();
                Figures figures = costs(seconds);
                addLatency(figures, "write", writes.phase());
                addLatency(figures, "read", reads.phase());
                return figures;
            }
        }

        private static void addLatency(Figures figures, String kind, LoadResult result) {
            figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
            figures.latency(kind + " ", result);
        }

        Figures costs(int seconds) throws IOException, InterruptedException {
            List<MeasuredServer> members = cluster.members();
            long began = System.nanoTime();
            ProcReading before = ProcReading.sum(members);
            scale.pass(seconds);
            ProcReading after = ProcReading.sum(members);
            Figures figures = new Figures();
            figures.less(
                    "CPU % of a core",
                    100.0 * (after.cpuNanos() - before.cpuNanos()) / (System.nanoTime() - began) / members.size());
            double heapBytes = 0;
            for (MeasuredServer member : members) heapBytes += heapBytes(member.metrics());
            double perMember = 1e6 * members.size();
            figures.less("anonymous MB", after.anonymousBytes() / perMember);
            figures.less("of it heap MB", heapBytes / perMember);
            figures.less("mapped files MB", (after.residentBytes() - after.anonymousBytes()) / perMember);
            return figures;
        }

        /** Go still counts what it has given back to the system. */
        private static double heapBytes(Metrics metrics) {
            return metrics.sum("go_memstats_heap_sys_bytes") - metrics.sum("go_memstats_heap_released_bytes");
        }

        private PacedLoop paced(Request request, int perSecond) {
            return PacedLoop.balanced(cluster.ports(), request, KEYS, scale.rate(perSecond));
        }
    }
}
