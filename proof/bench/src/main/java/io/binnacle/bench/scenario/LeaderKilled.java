package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills the leader of three under a paced load, and measures how long clients of a follower feel it. */
final class LeaderKilled implements Scenario {
    private static final int PER_SECOND = 500;
    private static final long SLICE_MILLIS = 250;
    private static final int SLICES = 32;

    @Override
    public String name() {
        return "leader-killed";
    }

    @Override
    public String about() {
        return "500 guarded updates a second through a follower of three; after 15 s the leader is killed. \"Back\" is"
                + " the first quarter of a second with no failure and at most twice the earlier p99";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        YoungMember.warmGenerator(bed);
        Figures figures = new Figures();
        List<MeasuredServer> cluster = bed.cluster(3);
        try (PacedLoop load = YoungMember.updates(
                ThreeMembers.member(cluster, false), bed.scale().rate(PER_SECOND))) {
            LoadResult before = load.phases(3, bed.scale().millis(5000)).getLast();
            figures.check(before.failed() == 0, before.failed() + " failed, " + before.firstFailure());
            ThreeMembers.member(cluster, true).kill();
            List<LoadResult> slices = load.phases(SLICES, SLICE_MILLIS);
            long felt = slices.stream()
                    .takeWhile(slice -> slice.failed() > 0 || !(slice.millis(99) <= 2 * before.millis(99)))
                    .count();
            TimeUnit.MILLISECONDS.sleep(bed.scale().millis(3000));
            figures.check(felt < SLICES, "the p99 did not come back");
            figures.less("p99 before ms", before.millis(99));
            figures.less("until p99 is back ms", (double) (felt * SLICE_MILLIS));
            figures.less("requests failed", (double)
                    slices.stream().mapToLong(LoadResult::failed).sum());
            figures.less("p99 from 8 s after ms", load.phase().millis(99));
        } finally {
            cluster.forEach(MeasuredServer::close);
        }
        return figures;
    }
}
