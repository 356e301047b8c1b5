package io.binnacle.bench.scenario;

import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.Load;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;

/**
 * Measures maximum throughput through one member of a three-member cluster that runs entirely on this machine.
 *
 * @param name the scenario name
 * @param about its description
 * @param request the request to send
 * @param writes whether each request creates a revision
 * @param toLeader whether requests go to the leader rather than a follower
 */
record ThreeMembers(String name, String about, Request request, boolean writes, boolean toLeader) implements Scenario {

    private static final int MEMBERS = 3;
    private static final long WARM_UP = 200_000;
    private static final long REQUESTS = 300_000;

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        List<MeasuredServer> cluster = bed.cluster(MEMBERS);
        try {
            MeasuredServer asked = member(cluster, toLeader);
            // creates the key for the reads
            new H2Load(Request.put(Throughput.EXISTING, Throughput.VALUE_BYTES), 1, 1).run(asked, 1);
            Load load = new H2Load(request, 10, 100);
            load.run(asked, bed.scale().count(WARM_UP));
            Figures figures =
                    Throughput.measure(cluster, asked, load, bed.scale().count(REQUESTS), writes);
            figures.check(ServerState.leads(asked) == toLeader, "the leader changed");
            return figures;
        } finally {
            cluster.forEach(MeasuredServer::close);
        }
    }

    /** Returns the leader or a follower, as requested. */
    static MeasuredServer member(List<MeasuredServer> cluster, boolean leader)
            throws IOException, InterruptedException {
        for (MeasuredServer member : cluster) {
            if (ServerState.leads(member) == leader) return member;
        }
        throw new IOException("all members are serving, but none reports being the leader");
    }
}
