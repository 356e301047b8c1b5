package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Connections;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.OpenWatch;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.Certificates;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ProcReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** What Kubernetes' API servers ask of a cluster that kubeadm has set up, from its start until it is mature. */
final class KubernetesLoad implements Scenario {
    private static final String PREFIX = "/registry/pods/";
    private static final int VALUE_BYTES = 2048;
    private static final Request PUT = Request.put(PREFIX, VALUE_BYTES);
    private static final Request UPDATE = Request.guardedUpdate(PREFIX, VALUE_BYTES);
    private static final Request GET = Request.get(PREFIX, false);
    private static final int KEYS = 10_000;
    private static final int FIRST_KEYS = 100;
    private static final int WRITERS_A_MEMBER = 67;

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public String about() {
        return "three members with TLS and client certificates, a watch with previous values on each, guarded updates"
            + " of 2 KB to 10,000 keys, and a compaction every minute. The first minute has 100 updates and 100"
            + " linearizable gets a second. The young cluster then takes 500 updates a second for 30 s, and is"
            + " saturated by 200 writers. The mature one does the same after ten minutes at 500 a second, and is then"
            + " left alone: for two minutes, in which the load's history is compacted, and for an idle one. CPU is"
            + " that of all three members";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Path certificates = bed.directory().resolve("certificates");
        List<MeasuredServer> members = bed.cluster(3, Certificates.flags(certificates), _ -> bed.command());
        List<OpenWatch> watches = new ArrayList<>();
        try (var compactor = Executors.newSingleThreadExecutor()) {
            Cluster cluster = new Cluster(bed.scale(), members, certificates);
            for (MeasuredServer member : members) {
                Connection connection = Connection.secure(member.securePort(), certificates);
                watches.add(new OpenWatch(connection, Request.watch(PREFIX, true)));
            }
            Future<Void> compactions = compactor.submit(cluster::compactEveryMinute);
            Figures figures = new Figures();
            try {
                cluster.serve(figures);
                figures.add("after the load: ", cluster.idle(120));
                figures.add("idle: ", cluster.idle(60));
                figures.check(!compactions.isDone(), "a compaction has failed");
            } finally {
                compactions.cancel(true);
            }
            figures.check(watches.stream().noneMatch(OpenWatch::hasEnded), "a watch has ended");
            return figures;
        } finally {
            watches.forEach(OpenWatch::close);
            members.forEach(MeasuredServer::close);
        }
    }

    private record Cluster(Scale scale, List<MeasuredServer> members, Path certificates) {
        void serve(Figures figures) throws IOException, InterruptedException {
            long beganNanos = System.nanoTime();
            create(FIRST_KEYS);
            try (PacedLoop reads = new PacedLoop(connections(), GET, FIRST_KEYS, scale.rate(100))) {
                figures.add("first minute: ", paced(100, FIRST_KEYS, millis(60)));
                check(figures, reads.phase());
            }
            long keys = scale.count(KEYS);
            create(keys);
            figures.add("young, paced: ", paced(500, keys, millis(30)));
            figures.add("young, saturated: ", saturated(keys, scale.count(100_000)));
            long servedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            paced(500, keys, millis(600) - servedMillis).failures().forEach(each -> figures.check(false, each));
            figures.add("mature, paced: ", paced(500, keys, millis(30)));
            figures.add("mature, saturated: ", saturated(keys, scale.count(200_000)));
        }

        private void create(long keys) throws IOException, InterruptedException {
            Bed.Seeding.of(PUT, keys).fill(members.getFirst());
        }

        private Figures paced(int perSecond, long keys, long millis) throws IOException, InterruptedException {
            try (PacedLoop writes = new PacedLoop(connections(), UPDATE, keys, scale.rate(perSecond))) {
                long cpuNanos = cpuNanos();
                TimeUnit.MILLISECONDS.sleep(millis);
                LoadResult result = writes.phase();
                return figures(result, cpuNanos() - cpuNanos);
            }
        }

        private Figures saturated(long keys, long writes) throws IOException, InterruptedException {
            try (ClosedLoop load = ClosedLoop.random(connections(), WRITERS_A_MEMBER, UPDATE, keys)) {
                long revision = ServerState.revision(members.getFirst());
                long cpuNanos = cpuNanos();
                LoadResult result = load.run(members.getFirst(), writes);
                Figures figures = figures(result, cpuNanos() - cpuNanos);
                figures.more("writes/s", result.perSecond());
                long grown = ServerState.revision(members.getFirst()) - revision;
                figures.check(grown >= writes, writes + " updates raised the revision by " + grown);
                return figures;
            }
        }

        private static Figures figures(LoadResult result, long cpuNanos) {
            Figures figures = new Figures();
            figures.less("CPU µs/write", cpuNanos / 1e3 / result.answered());
            figures.less("write p50 ms", result.millis(50));
            figures.less("write p99 ms", result.millis(99));
            check(figures, result);
            return figures;
        }

        private static void check(Figures figures, LoadResult result) {
            figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
        }

        Figures idle(int seconds) throws IOException, InterruptedException {
            long beganNanos = System.nanoTime();
            long cpuNanos = cpuNanos();
            TimeUnit.MILLISECONDS.sleep(millis(seconds));
            Figures figures = new Figures();
            figures.less("CPU % of a core", 100.0 * (cpuNanos() - cpuNanos) / (System.nanoTime() - beganNanos));
            return figures;
        }

        /** Compacts to the revision of the round before, as the API server does. Ends only by an exception. */
        Void compactEveryMinute() throws IOException, InterruptedException {
            try (Connection connection = Connection.secure(members.getFirst().securePort(), certificates)) {
                long compacted = 0;
                while (true) {
                    long revision = ServerState.revision(members.getFirst());
                    TimeUnit.MILLISECONDS.sleep(millis(60));
                    if (revision > compacted) connection.await(Request.ofNumbers(Method.COMPACT, revision), 60);
                    compacted = revision;
                }
            }
        }

        private Connections connections() throws IOException {
            return Connections.secure(
                    members.stream().map(MeasuredServer::securePort).toList(), certificates);
        }

        private long cpuNanos() throws IOException {
            return ProcReading.sum(members).cpuNanos();
        }

        private long millis(int seconds) {
            return scale.millis(TimeUnit.SECONDS.toMillis(seconds));
        }
    }
}
