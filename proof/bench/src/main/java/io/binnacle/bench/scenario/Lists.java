package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;

/** Measures the reads with which Kubernetes fills its caches. */
final class Lists implements Scenario {

    private static final String PREFIX = "/registry/pods/";
    private static final long KEYS = 100_000;
    private static final int VALUE_BYTES = 2048;
    private static final long SECONDS_MAX = 120;

    @Override
    public String name() {
        return "lists";
    }

    @Override
    public String about() {
        return "one client reads 100,000 objects of 2 KB in pages of 500, in pages of 10,000, and as one RangeStream;"
                + " the median of five lists each";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        long keys = bed.scale().count(KEYS);
        Figures figures = new Figures();
        try (MeasuredServer server = bed.seeded("lists", Bed.Seeding.of(Request.put(PREFIX, VALUE_BYTES), keys));
                Connection client = Connection.to(server.clientPort())) {
            BulkReads reads = new BulkReads(server, keys * VALUE_BYTES, figures);
            reads.measure("pages of 500", () -> paged(client, keys, 500));
            reads.measure("pages of 10,000", () -> paged(client, keys, 10_000));
            reads.measure("stream", () -> client.drain(Request.stream(PREFIX), SECONDS_MAX));
        }
        return figures;
    }

    private static long paged(Connection client, long keys, int pairs) throws IOException, InterruptedException {
        Request page = Request.page(PREFIX, pairs);
        long bytes = 0;
        for (long first = 0; first < keys; first += pairs) bytes += client.await(page.at(first), SECONDS_MAX).length;
        return bytes;
    }
}
