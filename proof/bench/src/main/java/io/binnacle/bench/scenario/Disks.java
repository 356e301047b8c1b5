package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Connections;
import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.Load;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures what clients feel of disks that are slow everywhere, slow on one member, or stalled on the leader. */
final class Disks implements Scenario {

    private static final String PREFIX = "bench/disks/";
    private static final int VALUE_BYTES = 2048;
    private static final Request PUT = Request.put(PREFIX, VALUE_BYTES);
    private static final Request UPDATE = Request.guardedUpdate(PREFIX, VALUE_BYTES);
    private static final Request GET = Request.get(PREFIX, false);
    private static final int PER_SECOND = 100;
    private static final long USUAL_MILLIS = 2;
    private static final long SETTLE_MILLIS = 1_000;
    private static final long PHASE_MILLIS = 10_000;
    private static final long WRITES = 60_000;
    private static final long WARM_UP = 4_000;
    private static final long PROBE_MILLIS = 33;

    @Override
    public String name() {
        return "disks";
    }

    @Override
    public String about() {
        return "three members whose syncs are delayed by 2 ms, or as each figure says. First h2load, 10 × 20, puts 2"
            + " KB. Then, after a warm-up, 100 guarded updates of 2 KB and 100 linearizable gets a second, spread over"
            + " all, and a watch on each; 10 s from a second after each change. \"All 10 ms\" is measured as this load"
            + " begins, and again after 22 s. A client \"waits\" if it has no response or error after a second; 10 s"
            + " means to the end";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Figures figures = new Figures();
        try (SlowDisks disks = new SlowDisks(bed)) {
            disks.delayAll(USUAL_MILLIS);
            saturate(bed, disks, figures);
            for (int port : disks.ports()) disks.watch(port, PREFIX);
            warmUp(bed, disks);
            paced(bed, disks, figures);
            disks.closeWatches();
            disks.delayAll(USUAL_MILLIS);
            disks.delay(true, TimeUnit.HOURS.toMillis(1));
            figures.less("leader stalls: until no client waits s", secondsOfWaiting(bed, disks));
        }
        return figures;
    }

    private static void saturate(Bed bed, SlowDisks disks, Figures figures) throws IOException, InterruptedException {
        MeasuredServer leader = ServerState.member(disks.members(), true);
        Load writers = new H2Load(PUT, 10, 20); // a client in Java would take a third of two cores
        long count = bed.scale().count(WRITES);
        writers.run(leader, count);
        figures.add("200 writers: ", Throughput.measure(disks.members(), leader, writers, count));
    }

    /** At the paced rate, the JVMs of the members and of the client would need minutes to compile these paths. */
    private static void warmUp(Bed bed, SlowDisks disks) throws InterruptedException {
        for (Request request : List.of(GET, UPDATE)) {
            for (MeasuredServer member : disks.members()) {
                try (ClosedLoop few = ClosedLoop.random(member.clientPort(), 1, 3, request, 1)) {
                    few.run(member, bed.scale().count(WARM_UP));
                }
            }
        }
    }

    private static void paced(Bed bed, SlowDisks disks, Figures figures) throws IOException, InterruptedException {
        int rate = bed.scale().rate(PER_SECOND);
        try (PacedLoop writes = new PacedLoop(disks.ports(), _ -> UPDATE, rate);
                PacedLoop reads = new PacedLoop(disks.ports(), _ -> GET, rate)) {
            Phases phases = new Phases(bed.scale(), writes, reads, figures);
            disks.delayAll(10);
            // The JVMs still compile in the first window.
            phases.measure("all 10 ms, at first");
            TimeUnit.MILLISECONDS.sleep(bed.scale().millis(PHASE_MILLIS));
            phases.measure("all 10 ms");
            disks.delayAll(USUAL_MILLIS);
            disks.delay(false, 100);
            phases.measure("a follower's 100 ms");
            disks.delayAll(USUAL_MILLIS);
            disks.delay(true, 100);
            phases.measure("the leader's 100 ms");
        }
    }

    private record Phases(Scale scale, PacedLoop writes, PacedLoop reads, Figures figures) {
        void measure(String disks) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(scale.millis(SETTLE_MILLIS));
            var _ = writes.phase();
            var _ = reads.phase();
            TimeUnit.MILLISECONDS.sleep(scale.millis(PHASE_MILLIS));
            LoadResult written = writes.phase();
            LoadResult read = reads.phase();
            figures.latency(disks + ": write ", written);
            figures.latency(disks + ": read ", read);
            figures.less(disks + ": requests failed", (double) (written.failed() + read.failed()));
        }
    }

    /** When the last update began that kept its client waiting. Every member gets ten a second. */
    private static double secondsOfWaiting(Bed bed, SlowDisks disks) throws InterruptedException {
        List<CompletableFuture<Double>> waits = new ArrayList<>();
        long began = System.nanoTime();
        try (Connections connections = Connections.paced(disks.ports())) {
            for (long number = 0; number * PROBE_MILLIS < bed.scale().millis(PHASE_MILLIS); number++) {
                double sentSeconds = (System.nanoTime() - began) / 1e9;
                waits.add(connections
                        .of(number)
                        .ended(UPDATE)
                        .thenApply(_ -> 0.0)
                        .completeOnTimeout(sentSeconds, 1, TimeUnit.SECONDS));
                TimeUnit.MILLISECONDS.sleep(PROBE_MILLIS);
            }
            return waits.stream().mapToDouble(CompletableFuture::join).max().orElseThrow();
        }
    }
}
