package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.OpenWatch;
import io.binnacle.bench.load.PacedLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
        List<OpenWatch> watches = new ArrayList<>();
        try (SlowDisks cluster = new SlowDisks(bed)) {
            try {
                cluster.delayAll(2);
                for (int port : cluster.ports()) watches.add(Everyday.watch(port));
                return measure(bed.scale(), cluster, watches);
            } finally {
                watches.forEach(OpenWatch::close);
            }
        }
    }

    /** Restarts the members, and replaces each one's watch. */
    private static Figures measure(Scale scale, SlowDisks cluster, List<OpenWatch> watches)
            throws IOException, InterruptedException {
        try (PacedLoop writes =
                PacedLoop.balanced(cluster.ports(), Everyday.PUT, Everyday.KEYS, scale.rate(PER_SECOND))) {
            TimeUnit.MILLISECONDS.sleep(scale.millis(TimeUnit.SECONDS.toMillis(WARM_UP_SECONDS)));
            var _ = writes.phase();
            long stopNanosMax = 0;
            for (int restart = 0; restart < Math.max(watches.size(), RESTARTS / scale.part()); restart++) {
                int member = restart % watches.size();
                stopNanosMax = Math.max(stopNanosMax, cluster.restart(member));
                writes.reconnect();
                watches.set(member, Everyday.watch(cluster.ports().get(member))).close();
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
