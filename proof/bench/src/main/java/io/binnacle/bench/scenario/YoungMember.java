package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ThreadTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * A paced load from a member's first answer on: latency by phase, and CPU time by kind of thread.
 *
 * @param name the scenario name
 * @param perSecond the request rate
 * @param storedKeys the number of 1 KiB keys that the member starts with
 */
record YoungMember(String name, int perSecond, long storedKeys) implements Scenario {
    private static final String PREFIX = "bench/young/";
    private static final int VALUE_BYTES = 1024;
    private static final int[] PHASE_END_SECONDS = {1, 5, 20, 30, 45};

    @Override
    public String about() {
        return String.format(
                Locale.ROOT,
                "grpc-java, %,d guarded updates of 1 KiB a second from the first answer of a member with %,d keys",
                perSecond,
                storedKeys);
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        warmGenerator(bed);
        Figures figures = new Figures();
        try (MeasuredServer server = start(bed);
                PacedLoop load = updates(server, bed.scale().rate(perSecond))) {
            long beganNanos = System.nanoTime();
            figures.less("start to serving ms", server.servingNanos() / 1e6);
            int from = 0;
            for (int to : PHASE_END_SECONDS) {
                long cpuNanos = server.reading().cpuNanos();
                long millis = to * bed.scale().millis(1000);
                TimeUnit.NANOSECONDS.sleep(beganNanos + TimeUnit.MILLISECONDS.toNanos(millis) - System.nanoTime());
                LoadResult phase = load.phase();
                figures.check(phase.failed() == 0, phase.failed() + " failed, " + phase.firstFailure());
                String when = from + "–" + to + " s: ";
                figures.less(when + "p50 ms", phase.millis(50));
                figures.less(when + "p99 ms", phase.millis(99));
                figures.less(
                        when + "CPU µs/request", (server.reading().cpuNanos() - cpuNanos) / 1e3 / phase.answered());
                from = to;
            }
            figures.less("CPU since the start s", server.reading().cpuNanos() / 1e9);
            ThreadTimes threads = server.threadTimes();
            for (ThreadTimes.Kind kind : ThreadTimes.Kind.values()) {
                long nanos = threads.nanos(kind);
                figures.less("of it " + kind.label() + " s", nanos == 0 ? Double.NaN : nanos / 1e9);
            }
        }
        return figures;
    }

    private MeasuredServer start(Bed bed) throws IOException, InterruptedException {
        if (storedKeys == 0) return bed.fresh();
        return bed.seeded(
                name,
                Bed.Seeding.of(Request.put(PREFIX, VALUE_BYTES), bed.scale().count(storedKeys)));
    }

    /** Creates the key, whose put is the first answer, and starts updating it. */
    static PacedLoop updates(MeasuredServer server, int perSecond) throws IOException, InterruptedException {
        try (Connection connection = Connection.to(server.clientPort())) {
            connection.await(Request.put(PREFIX, VALUE_BYTES), 60);
        }
        return new PacedLoop(server.clientPort(), Request.guardedUpdate(PREFIX, VALUE_BYTES), 1, perSecond);
    }

    /** Before a bed's first run, loads a throwaway server, so that this JVM's own warm-up is not measured. */
    static void warmGenerator(Bed bed) throws IOException, InterruptedException {
        if (Files.exists(bed.directory())) return;
        try (MeasuredServer server = bed.fresh();
                PacedLoop _ = updates(server, bed.scale().rate(4000))) {
            TimeUnit.MILLISECONDS.sleep(bed.scale().millis(12_000));
        }
    }
}
