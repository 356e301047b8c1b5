package io.binnacle.bench.scenario;

import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;

/** Measures how an API server's watch catches up after a pause. */
final class Replays implements Scenario {

    private static final String PREFIX = "/registry/pods/";
    private static final long KEYS = 100_000;
    private static final int VALUE_BYTES = 1024;
    private static final long SECONDS_MAX = 120;

    @Override
    public String name() {
        return "replay";
    }

    @Override
    public String about() {
        return "one watcher replays 100,000 updates of 1 KB with previous values, and 200,000 puts without them; the"
                + " median of five replays each";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        long keys = bed.scale().count(KEYS);
        Bed.Seeding puts = Bed.Seeding.of(Request.put(PREFIX, VALUE_BYTES), keys);
        Figures figures = new Figures();
        try (MeasuredServer server = bed.seeded("replay", empty -> {
                    puts.fill(empty);
                    puts.fill(empty);
                });
                Connection client = Connection.to(server.clientPort())) {
            long end = ServerState.revision(server) + 1;
            Request updates = Request.watch(PREFIX, true, end - keys);
            Request all = Request.watch(PREFIX, false, end - 2 * keys);
            BulkReads reads = new BulkReads(server, 2 * keys * VALUE_BYTES, figures);
            reads.measure("with previous values", () -> client.replay(updates, keys, SECONDS_MAX));
            reads.measure("without", () -> client.replay(all, 2 * keys, SECONDS_MAX));
        }
        return figures;
    }
}
