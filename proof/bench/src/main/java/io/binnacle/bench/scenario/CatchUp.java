package io.binnacle.bench.scenario;

import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures how long a follower that was down for a million entries takes to serve reads that reflect them all. */
final class CatchUp implements Scenario {

    private static final long ENTRIES = 1_000_000;

    @Override
    public String name() {
        return "catch-up";
    }

    @Override
    public String about() {
        return "a follower of three starts again after a million puts of 256 bytes that it has not seen";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        List<MeasuredServer> cluster = new ArrayList<>(bed.cluster(3));
        try {
            MeasuredServer leader = ThreeMembers.member(cluster, true);
            MeasuredServer behind = ThreeMembers.member(cluster, false);
            behind.close();
            cluster.remove(behind);
            Request put = Request.put(Throughput.EXISTING, Throughput.VALUE_BYTES);
            LoadResult missed = new H2Load(put, 10, 100).run(leader, bed.scale().count(ENTRIES));
            long revision = ServerState.revision(leader);

            long began = System.nanoTime();
            MeasuredServer back = behind.again();
            cluster.add(back);
            long reached = ServerState.revision(back);
            Figures figures = new Figures();
            figures.less("start to in sync ms", (System.nanoTime() - began) / 1e6);
            figures.check(missed.failed() == 0, missed.failed() + " failed, " + missed.firstFailure());
            figures.check(reached == revision, "a linearizable read says revision " + reached + ", not " + revision);
            return figures;
        } finally {
            cluster.forEach(MeasuredServer::close);
        }
    }
}
