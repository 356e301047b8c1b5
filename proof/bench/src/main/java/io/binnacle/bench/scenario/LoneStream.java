package io.binnacle.bench.scenario;

import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.Load;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;

/**
 * Measures latency, syncs and wake-ups per call for one client making one call at a time, after the server has been
 * warmed up under load.
 *
 * @param name the scenario name
 * @param about its description
 * @param request the request to send
 * @param requests the number of calls measured, at full scale
 * @param writes whether each call creates a revision
 */
record LoneStream(String name, String about, Request request, long requests, boolean writes) implements Scenario {

    private static final long WARM_UP = 100_000;

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        try (MeasuredServer server = bed.fresh()) {
            ServerState.call(server, Request.put(Throughput.EXISTING, Throughput.VALUE_BYTES));
            new H2Load(request, 10, 100).run(server, bed.scale().count(WARM_UP));
            Load lone = new H2Load(request, 1, 1);
            lone.run(server, bed.scale().count(requests / 4));
            return Throughput.measure(List.of(server), server, lone, bed.scale().count(requests), writes);
        }
    }
}
