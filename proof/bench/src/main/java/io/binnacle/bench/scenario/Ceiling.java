package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.load.WatchCrowd;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ThreadTimes;
import java.io.IOException;
import java.util.List;

/** Measures what an update costs each thread of a saturated leader, which bounds its rate on any number of cores. */
final class Ceiling implements Scenario {

    private static final String PREFIX = "/registry/leases/";
    private static final long KEYS = 50_000;
    private static final int VALUE_BYTES = 1024;
    private static final long UPDATES = 150_000;
    private static final long SECONDS_MAX = 60;

    /** The threads whose work more cores cannot share. */
    private static final List<ThreadTimes.Kind> SINGLE =
            List.of(ThreadTimes.Kind.CORE, ThreadTimes.Kind.WAL, ThreadTimes.Kind.COMMITTER);

    @Override
    public String name() {
        return "ceiling";
    }

    @Override
    public String about() {
        return "10 × 100 guarded updates of 1 KB to random keys of 50,000, on the leader of three, and a watch with"
                + " previous values. The projection is the rate at which the busiest thread would fill a core of its"
                + " own; event loops and the collector are left out, since their number grows with the cores";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        long keys = bed.scale().count(KEYS);
        long updates = bed.scale().count(UPDATES);
        List<MeasuredServer> cluster = bed.cluster(3);
        try {
            MeasuredServer leader = ThreeMembers.member(cluster, true);
            Bed.Seeding.of(Request.put(PREFIX, VALUE_BYTES), keys).fill(leader);
            Request update = Request.guardedUpdate(PREFIX, VALUE_BYTES);
            try (WatchCrowd watch =
                            new WatchCrowd(leader.clientPort(), Request.watch(PREFIX, true), 1, 1, SECONDS_MAX);
                    ClosedLoop load = ClosedLoop.random(leader.clientPort(), 10, 100, update, keys)) {
                load.run(leader, updates);
                ThreadTimes before = leader.threadTimes();
                LoadResult result = load.run(leader, updates);
                boolean watched = watch.awaitEvents(2 * updates, SECONDS_MAX);
                Figures figures = figures(before, leader.threadTimes(), result);
                figures.check(watched, "the watch got " + watch.events() + " of " + 2 * updates + " events");
                figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
                figures.check(ServerState.leads(leader), "the leader changed");
                return figures;
            }
        } finally {
            cluster.forEach(MeasuredServer::close);
        }
    }

    private static Figures figures(ThreadTimes before, ThreadTimes after, LoadResult result) {
        Figures figures = new Figures();
        figures.more("requests/s", result.perSecond());
        double all = 0;
        double busiest = 0;
        for (ThreadTimes.Kind kind : ThreadTimes.Kind.values()) {
            double micros = (after.nanos(kind) - before.nanos(kind)) / 1e3 / result.answered();
            figures.less(kind.label() + " µs/update", micros == 0 ? Double.NaN : micros);
            all += micros;
            if (SINGLE.contains(kind)) busiest = Math.max(busiest, micros);
        }
        figures.less("leader's CPU µs/update", all);
        figures.more("projection: updates/s", busiest == 0 ? Double.NaN : 1e6 / busiest);
        return figures;
    }
}
