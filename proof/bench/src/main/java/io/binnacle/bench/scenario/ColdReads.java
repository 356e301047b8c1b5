package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;

/**
 * Reads across a large store alongside paced puts, to measure how long puts wait for other requests' page misses.
 * Meaningful only if the server's command limits its memory so that the store does not fit.
 */
final class ColdReads implements Scenario {

    private static final String PREFIX = "bench/cold/";
    private static final long KEYS = 1_000_000;
    private static final int VALUE_BYTES = 1024;
    private static final int PUTS_PER_SECOND = 200;
    private static final long READS = 200_000;

    @Override
    public String name() {
        return "cold-reads";
    }

    @Override
    public String about() {
        return "10 × 10 linearizable gets of random keys of a million of 1 KiB each, beside 200 puts/s (for commands"
                + " that bound the memory)";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        long keys = bed.scale().count(KEYS);
        Figures figures = new Figures();
        try (MeasuredServer server = bed.seeded("cold", Bed.Seeding.of(Request.put(PREFIX, VALUE_BYTES), keys));
                ClosedLoop reads = ClosedLoop.random(server.clientPort(), 10, 10, Request.get(PREFIX, false), keys);
                PacedLoop puts = new PacedLoop(
                        server.clientPort(),
                        Request.put("bench/other/", VALUE_BYTES),
                        1_000,
                        bed.scale().rate(PUTS_PER_SECOND))) {
            reads.run(server, bed.scale().count(READS / 4));
            puts.phase();
            LoadResult read = reads.run(server, bed.scale().count(READS));
            LoadResult put = puts.phase();
            figures.more("gets/s", read.perSecond());
            figures.less("get p99 ms", read.millis(99));
            figures.less("put p50 ms", put.millis(50));
            figures.less("put p99 ms", put.millis(99));
            figures.less("put p99.9 ms", put.millis(99.9));
            figures.less("worst put ms", put.worstMillis());
            figures.check(read.failed() == 0, read.failed() + " gets failed, " + read.firstFailure());
            figures.check(put.failed() == 0, put.failed() + " puts failed, " + put.firstFailure());
        }
        return figures;
    }
}
