package io.binnacle.bench.scenario;

import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.PeriodicClient;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What one client that lists or writes without end does to the requests that keep a cluster alive. */
final class Floods implements Scenario {

    private static final String PODS = "/registry/pods/";
    private static final String EVENTS = "/registry/events/";
    private static final String NODE = "/registry/leases/kube-node-lease/";
    private static final long KEYS = 2_000;
    private static final int LEASES = 50;
    private static final long LASTING_LEASE = LEASES + 1;
    private static final int LEASE_SECONDS = 3;
    private static final int PER_SECOND = 100;
    private static final int COMPACTIONS_PER_SECOND = 2;
    private static final long PHASE_MILLIS = 10_000;
    private static final long SECONDS_MAX = 10;

    private record Flood(String name, H2Load load) {}

    private static final List<Flood> FLOODS = List.of(
            new Flood("lists", new H2Load(Request.list(PODS), 1, 100)),
            new Flood("small puts", new H2Load(Request.put(EVENTS, 256), 1, 1_000)),
            new Flood("large puts", new H2Load(Request.put(EVENTS, 100_000), 1, 100)));

    @Override
    public String name() {
        return "floods";
    }

    @Override
    public String about() {
        return "one h2load connection keeps 100 lists of 4 MB, 1,000 puts of 256 bytes or 100 puts of 100 KB open, for"
                + " 10 s each; beside it, each second, 100 keep-alives, 100 updates under /registry/leases/, 100"
                + " requests for /health, 2 compactions with their key, and a renewal of 50 leases of 3 s";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Map<String, PeriodicClient> probes = new LinkedHashMap<>();
        try (MeasuredServer server = bed.seeded("floods", Bed.Seeding.of(Request.put(PODS, 2_000), KEYS))) {
            try {
                start(server, probes);
                long millis = bed.scale().millis(PHASE_MILLIS);
                for (Flood flood : FLOODS) flood.load().runFor(server, millis / 2); // warms up
                return measureWithLeases(server, probes, millis);
            } finally {
                probes.values().forEach(PeriodicClient::close);
            }
        }
    }

    private static void start(MeasuredServer server, Map<String, PeriodicClient> probes)
            throws IOException, InterruptedException {
        int port = server.clientPort();
        try (Connection connection = Connection.to(port)) {
            connection.await(Request.put(NODE, 500), SECONDS_MAX);
            connection.await(Request.ofNumbers(Method.LEASE_GRANT, 3_600, LASTING_LEASE), SECONDS_MAX);
        }
        Request renewal = Request.ofNumbers(Method.KEEP_ALIVE, LASTING_LEASE);
        probes.put(
                "keep-alive",
                new PeriodicClient(port, PER_SECOND, connection -> connection.await(renewal, SECONDS_MAX)));
        Request update = Request.guardedUpdate(NODE, 500);
        probes.put(
                "lease update",
                new PeriodicClient(port, PER_SECOND, connection -> connection.await(update, SECONDS_MAX)));
        probes.put("health", new PeriodicClient(port, PER_SECOND, _ -> {
            if (!server.isHealthy()) throw new IOException("/health says no");
        }));
        Request mark = Request.ofTexts(Method.PUT, "compact_rev_key", "1");
        probes.put("compaction", new PeriodicClient(port, COMPACTIONS_PER_SECOND, connection -> {
            PutResponse marked = PutResponse.parseFrom(connection.await(mark, SECONDS_MAX));
            connection.await(
                    Request.ofNumbers(Method.COMPACT, marked.getHeader().getRevision()), SECONDS_MAX);
        }));
    }

    /** Short leases are renewed once a second, without waiting for the answers, as etcd's client does. */
    private static Figures measureWithLeases(MeasuredServer server, Map<String, PeriodicClient> probes, long millis)
            throws IOException, InterruptedException {
        List<Request> renewals = new CopyOnWriteArrayList<>();
        try (Connection connection = Connection.to(server.clientPort());
                PeriodicClient _ = new PeriodicClient(
                        server.clientPort(),
                        1,
                        holder -> renewals.forEach(renewal -> {
                            var _ = holder.ended(renewal); // a failure shows as a lapsed lease
                        }))) {
            for (long id = 1; id <= LEASES; id++) {
                connection.await(Request.ofNumbers(Method.LEASE_GRANT, LEASE_SECONDS, id), SECONDS_MAX);
                renewals.add(Request.ofNumbers(Method.KEEP_ALIVE, id));
            }
            Figures figures = measure(server, probes, millis);
            int lapsed = 0;
            for (Request renewal : renewals) {
                byte[] answer = connection.await(renewal, SECONDS_MAX);
                if (LeaseKeepAliveResponse.parseFrom(answer).getTTL() <= 0) lapsed++;
            }
            figures.less("leases lapsed", lapsed);
            return figures;
        }
    }

    private static Figures measure(MeasuredServer server, Map<String, PeriodicClient> probes, long millis)
            throws IOException, InterruptedException {
        Figures figures = new Figures();
        Map<String, Supplier<LoadResult>> phases = new LinkedHashMap<>();
        rest(probes, millis);
        probes.forEach((name, probe) -> phases.put("quiet: " + name, probe.phase()));
        TimeUnit.MILLISECONDS.sleep(millis);
        for (Flood flood : FLOODS) {
            probes.forEach((name, probe) -> phases.put(flood.name() + ": " + name, probe.phase()));
            figures.more(
                    flood.name() + " per s", flood.load().runFor(server, millis).perSecond());
            rest(probes, millis);
        }
        long failed = 0;
        for (var phase : phases.entrySet()) {
            LoadResult result = phase.getValue().get();
            figures.less(phase.getKey() + " p99 ms", result.millis(99));
            failed += result.failed();
        }
        figures.less("probes failed", (double) failed);
        return figures;
    }

    /** Lets the server finish what a flood has left, in a phase that does not count. */
    private static void rest(Map<String, PeriodicClient> probes, long phaseMillis) throws InterruptedException {
        probes.values().forEach(PeriodicClient::phase);
        TimeUnit.MILLISECONDS.sleep(phaseMillis / 3);
    }
}
