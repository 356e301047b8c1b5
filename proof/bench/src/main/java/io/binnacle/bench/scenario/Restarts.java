package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import java.io.IOException;

/** Rolling restarts with no pause between them, under writes that do not wait for their answers. */
final class Restarts implements Scenario {

    private static final int RESTARTS = 30;
    private static final int PER_SECOND = 500;
    private static final int WARM_UP_SECONDS = 10;

    @Override
    public String name() {
        return "restarts";
    }

    @Override
    public String about() {
        return "three members whose syncs take 2 ms longer, and a watch on each. A client that knows all three sends"
            + " 500 puts of 2 KB a second, waits for no answer and repeats none. After 10 s come 30 restarts in turn,"
            + " each as soon as the last member is ready";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        try (SlowDisks cluster = new SlowDisks(bed)) {
            cluster.delayAll(2);
            for (int port : cluster.ports()) cluster.watch(port, Everyday.PREFIX);
            return measure(bed.scale(), cluster);
        }
    }

    /** Restarts the members, and replaces each one's watch. */
    private static Figures measure(Scale scale, SlowDisks cluster) throws IOException, InterruptedException {
        try (PacedLoop writes =
                PacedLoop.balanced(cluster.ports(), Everyday.PUT, Everyday.KEYS, scale.rate(PER_SECOND))) {
            scale.pass(WARM_UP_SECONDS);
            var _ = writes.phase();
            long stopNanosMax = 0;
            for (int restart = 0; restart < Math.max(SlowDisks.MEMBERS, RESTARTS / scale.part()); restart++) {
                int member = restart % SlowDisks.MEMBERS;
                stopNanosMax = Math.max(stopNanosMax, cluster.restart(member));
                writes.reconnect();
                cluster.watch(cluster.ports().get(member), Everyday.PREFIX);
            }
            LoadResult written = writes.phase();
            if (written.failed() > 0) System.out.println("the first failed write: " + written.firstFailure());
            Figures figures = new Figures();
            figures.less("writes failed", (double) written.failed());
            figures.less("write p99 ms", written.millis(99));
            figures.less("longest stop s", stopNanosMax / 1e9);
            return figures;
        }
    }
}
