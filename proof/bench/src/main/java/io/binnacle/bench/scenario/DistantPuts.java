package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.DelayedLink;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.time.Duration;

/** Measures large puts from a distant client, where every wait for a flow control window costs a round trip. */
final class DistantPuts implements Scenario {
    private static final Duration ROUND_TRIP = Duration.ofMillis(50);
    private static final int VALUE_BYTES = 1_000_000;
    private static final int PUTS = 50;
    private static final long PUT_SECONDS_MAX = 60;

    @Override
    public String name() {
        return "put-distant";
    }

    @Override
    public String about() {
        return "puts of 1 MB, one at a time, over a 50 ms round trip, on a kept connection and on new ones";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Request put = Request.put("bench/distant/", VALUE_BYTES);
        int puts = (int) bed.scale().count(PUTS);
        double[] kept = new double[puts];
        double[] fresh = new double[puts];
        try (MeasuredServer server = bed.fresh()) {
            try (DelayedLink link = new DelayedLink(server.clientPort(), ROUND_TRIP);
                    Connection connection = Connection.to(link.port())) {
                // Warms up the server and lets adaptive windows grow.
                for (int i = 0; i < puts; i++) connection.await(put, PUT_SECONDS_MAX);
                for (int i = 0; i < puts; i++) kept[i] = millis(connection, put);
            }
            for (int i = 0; i < puts; i++) {
                try (DelayedLink link = new DelayedLink(server.clientPort(), ROUND_TRIP);
                        Connection connection = Connection.to(link.port())) {
                    fresh[i] = millis(connection, put);
                }
            }
        }
        Figures figures = new Figures();
        figures.less("kept connection, median ms", Figures.median(kept));
        figures.less("new connection, median ms", Figures.median(fresh));
        figures.check(Figures.median(kept) >= ROUND_TRIP.toMillis(), "puts took less than a round trip");
        return figures;
    }

    private static double millis(Connection connection, Request put) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        connection.await(put, PUT_SECONDS_MAX);
        return (System.nanoTime() - startNanos) / 1e6;
    }
}
