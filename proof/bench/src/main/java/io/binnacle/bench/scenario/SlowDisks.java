package io.binnacle.bench.scenario;

import io.binnacle.bench.load.OpenWatch;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.SlowSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Three members, each on a disk whose syncs can be delayed while it runs. */
final class SlowDisks implements AutoCloseable {

    static final int MEMBERS = 3;
    private static final Path ROOT = Path.of(System.getProperty("bench.root", "."));

    private final List<SlowSync> delays;
    private final List<MeasuredServer> members;
    private final Map<Integer, OpenWatch> watches = new HashMap<>();

    /** Starts them without a delay. */
    SlowDisks(Bed bed) throws IOException {
        Path folder = Files.createDirectories(bed.directory());
        delays = IntStream.range(0, MEMBERS)
                .mapToObj(member -> new SlowSync(ROOT, folder.resolve("delay" + member)))
                .toList();
        delayAll(0);
        ServerCommand server = new ServerCommand("measured", "", bed.command());
        members = new ArrayList<>(bed.cluster(
                MEMBERS, List.of(), member -> delays.get(member).wrap(server).command()));
    }

    List<MeasuredServer> members() {
        return members;
    }

    List<Integer> ports() {
        return members.stream().map(MeasuredServer::clientPort).toList();
    }

    /** Keeps a watch with previous values open on the member at this port, in place of an earlier one. */
    void watch(int port, String prefix) throws IOException, InterruptedException {
        OpenWatch earlier = watches.put(port, new OpenWatch(port, Request.watch(prefix, true)));
        if (earlier != null) earlier.close();
    }

    void closeWatches() {
        watches.values().forEach(OpenWatch::close);
        watches.clear();
    }

    /** Stops a member and starts it again. Returns how long the stop took, in nanoseconds. */
    long restart(int member) throws IOException {
        long began = System.nanoTime();
        members.get(member).close();
        long nanos = System.nanoTime() - began;
        members.set(member, MeasuredServer.again(List.of(members.get(member))).getFirst());
        return nanos;
    }

    void delayAll(long millis) throws IOException {
        for (SlowSync disk : delays) disk.delay(Duration.ofMillis(millis), "");
    }

    /** Delays the syncs of the leader, or of one follower. */
    void delay(boolean leader, long millis) throws IOException, InterruptedException {
        delays.get(members.indexOf(ServerState.member(members, leader))).delay(Duration.ofMillis(millis), "");
    }

    @Override
    public void close() throws IOException {
        closeWatches();
        try {
            delayAll(0);
        } finally {
            members.forEach(MeasuredServer::close);
        }
    }
}
