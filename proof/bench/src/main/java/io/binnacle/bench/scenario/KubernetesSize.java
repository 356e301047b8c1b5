package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.OpenWatch;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.Certificates;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.MemoryWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The memory that the members of a Kubernetes cluster of one size hold. */
record KubernetesSize(int nodes, int members) implements Scenario {
    private static final int PODS_A_NODE = 30;
    /** With its number, a name has 80 bytes. */
    private static final String OBJECTS = "/registry/pods/" + "n".repeat(55);

    private static final String EVENTS = "/registry/events/" + "n".repeat(53);
    private static final int BATCH = 100;
    private static final long LEASE = 1;
    private static final long SECONDS_MAX = 3600;

    @Override
    public String name() {
        return "nodes-" + nodes;
    }

    @Override
    public String about() {
        return (members == 1 ? "one member" : members + " members") + " with TLS, for " + nodes
                + " nodes of 30 pods. A pod has five events of 1 KB on a lease, and four objects of 5 KB that are"
                + " written twice. Each member then has a watch with previous values while 100 writers make 5,000"
                + " updates, and lists all objects. Last, the history is compacted. Memory is anonymous, and that of"
                + " the largest member";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Path certificates = bed.directory().resolve("certificates");
        List<String> command = LargeStore.roomy(bed.command());
        List<MeasuredServer> cluster = bed.cluster(members, Certificates.flags(certificates), _ -> command);
        List<MemoryWatch> memory =
                cluster.stream().map(MeasuredServer::watchMemory).toList();
        List<OpenWatch> watches = new ArrayList<>();
        try {
            Figures figures = new Figures();
            MeasuredServer first = cluster.getFirst();
            long batches = bed.scale().count((long) nodes * PODS_A_NODE / BATCH);
            fill(first, batches, figures);
            for (MeasuredServer member : cluster) {
                watches.add(new OpenWatch(
                        Connection.secure(member.securePort(), certificates), Request.watch(OBJECTS, true)));
            }
            Request update = Request.guardedUpdate(OBJECTS, 5000);
            run(ClosedLoop.random(first.clientPort(), 2, 50, update, 4 * batches), first, 5000, figures);
            figures.less("database MB", ServerState.status(first).getDbSize() / 1e6);
            for (MeasuredServer member : cluster) {
                try (Connection client = Connection.to(member.clientPort())) {
                    figures.check(client.drain(Request.stream(OBJECTS), SECONDS_MAX) > 0, "a list is empty");
                }
            }
            figures.check(watches.stream().noneMatch(OpenWatch::hasEnded), "a watch has ended");
            ServerState.call(first, Request.ofNumbers(Method.COMPACT, ServerState.revision(first), 1));
            bed.scale().pass(30);
            long peakBytes = 0;
            long settledBytes = 0;
            for (int index = 0; index < members; index++) {
                peakBytes = Math.max(peakBytes, memory.get(index).peakBytes());
                settledBytes =
                        Math.max(settledBytes, cluster.get(index).reading().anonymousBytes());
            }
            figures.less("peak MB", peakBytes / 1e6);
            figures.less("30 s later MB", settledBytes / 1e6);
            return figures;
        } finally {
            watches.forEach(OpenWatch::close);
            memory.forEach(MemoryWatch::close);
            cluster.forEach(MeasuredServer::close);
        }
    }

    private static void fill(MeasuredServer member, long batches, Figures figures)
            throws IOException, InterruptedException {
        ServerState.call(member, Request.ofNumbers(Method.LEASE_GRANT, SECONDS_MAX, LEASE));
        Request events = Request.putMany(EVENTS, BATCH, 1000, LEASE);
        run(ClosedLoop.ascending(member.clientPort(), 1, 2, events), member, 5 * batches, figures);
        Request objects = Request.putMany(OBJECTS, BATCH, 5000, 0);
        for (int round = 0; round < 2; round++) {
            run(ClosedLoop.ascending(member.clientPort(), 1, 2, objects), member, 4 * batches, figures);
        }
    }

    private static void run(ClosedLoop load, MeasuredServer member, long requests, Figures figures)
            throws InterruptedException {
        try (load) {
            LoadResult result = load.run(member, requests);
            figures.check(result.failed() == 0, result.failed() + " failed, " + result.firstFailure());
        }
    }
}
