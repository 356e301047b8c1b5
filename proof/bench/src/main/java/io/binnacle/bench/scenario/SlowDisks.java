package io.binnacle.bench.scenario;

import io.binnacle.bench.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Three members, each on a disk whose syncs can be delayed while it runs. */
final class SlowDisks implements AutoCloseable {

    private static final int MEMBERS = 3;
    private static final String SLOWSYNC = Path.of(System.getProperty("bench.root", "."), "proof/interop/slowsync")
            .toString();

    private final List<Path> delays;
    private final List<ServerProcess> members;

    /** Starts them without a delay. */
    SlowDisks(Bed bed) throws IOException {
        Path folder = Files.createDirectories(bed.directory());
        delays = IntStream.range(0, MEMBERS)
                .mapToObj(member -> folder.resolve("delay" + member))
                .toList();
        delayAll(0);
        members = bed.cluster(MEMBERS, false, member -> {
            List<String> line =
                    new ArrayList<>(List.of(SLOWSYNC, delays.get(member).toString()));
            line.addAll(bed.command());
            return line;
        });
    }

    List<ServerProcess> members() {
        return members;
    }

    List<Integer> ports() {
        return members.stream().map(ServerProcess::clientPort).toList();
    }

    void delayAll(long millis) throws IOException {
        for (Path file : delays) write(file, millis);
    }

    /** Delays the syncs of the leader, or of one follower. */
    void delay(boolean leader, long millis) throws IOException, InterruptedException {
        write(delays.get(members.indexOf(ThreeMembers.member(members, leader))), millis);
    }

    /** A sync that read a half-written file would not wait. */
    private static void write(Path file, long millis) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, Long.toString(TimeUnit.MILLISECONDS.toMicros(millis)));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        try {
            delayAll(0);
        } finally {
            members.forEach(ServerProcess::close);
        }
    }
}
