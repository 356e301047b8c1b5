package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.prove.process.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A scenario's test bed: a server command, a directory and a scale. Not thread-safe.
 *
 * @param command starts the server
 * @param directory reserved for this server's runs
 * @param scale the workload size
 */
public record Bed(List<String> command, Path directory, Scale scale) {

    /** Fills a store. */
    @FunctionalInterface
    interface Seeding {
        void fill(MeasuredServer server) throws IOException, InterruptedException;

        static Seeding of(Request put, long keys) {
            return server -> ClosedLoop.sweep(server, put, keys);
        }
    }

    /** The path of one of the repository's programs. */
    static String program(String relative) {
        return Path.of(System.getProperty("bench.root", "."), relative).toString();
    }

    /** The same directory with another server. */
    Bed with(List<String> other) {
        return new Bed(other, directory, scale);
    }

    /** Starts the server on an empty directory. */
    MeasuredServer fresh() throws IOException {
        return MeasuredServer.start(command, emptyRun());
    }

    /** Starts a cluster on empty directories, with these flags of TLS and a command for each member. */
    List<MeasuredServer> cluster(int size, List<String> tls, IntFunction<List<String>> commands) throws IOException {
        Path run = emptyRun();
        return MeasuredServer.start(
                commands,
                IntStream.range(0, size)
                        .mapToObj(member -> run.resolve("member" + member))
                        .toList(),
                tls);
    }

    /** Deletes the last run's files and returns the path where {@link #again} will look for data. */
    Path emptyData() throws IOException {
        return MeasuredServer.dataOf(Files.createDirectories(emptyRun()));
    }

    /** Starts the server on the data left by the last {@link #fresh} or {@link #seeded} run. */
    MeasuredServer again() throws IOException {
        return MeasuredServer.start(command, directory.resolve("run"));
    }

    /** Starts the server on a copy of a store that is populated on first use. */
    MeasuredServer seeded(String name, Seeding seeding) throws IOException, InterruptedException {
        Path seed = directory.resolve("seed-" + name);
        if (!Files.exists(seed)) {
            Path growing = directory.resolve("seed-growing");
            Directories.delete(growing);
            try (MeasuredServer server = MeasuredServer.start(command, growing)) {
                seeding.fill(server);
            }
            Files.move(growing, seed);
        }
        copy(seed, emptyRun());
        return again();
    }

    /** Clears and returns the next run's directory. */
    private Path emptyRun() throws IOException {
        Path run = directory.resolve("run");
        Directories.delete(run);
        return run;
    }

    /**
     * Plays a tenth of the scenario, and leaves nothing behind. The load generator is a JVM too. Until it is compiled,
     * it takes much of a small machine, and its own backlog would count against the server that runs first.
     */
    public void rehearse(Scenario scenario) throws IOException, InterruptedException {
        if (scale.isQuick()) return;
        var _ = scenario.run(new Bed(command, directory, new Scale(Math.min(10 * scale.part(), Scale.QUICK_PART))));
        clear();
    }

    /** Deletes everything the runs left behind. */
    public void clear() throws IOException {
        Directories.delete(directory);
    }

    /** Copies and syncs, so that writeback of the copy does not affect the measurement. */
    private static void copy(Path from, Path to) throws IOException {
        Directories.copy(from, to);
        try (Stream<Path> tree = Files.walk(to)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
            }
        }
    }
}
