package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.ServerProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario's test bed: a server command, a directory and a scale. Not thread-safe.
 *
 * @param command starts the server
 * @param directory reserved for this server's runs
 * @param scale the workload size
 * @param etcdBenchmark etcd's load generator; null if it is absent
 */
public record Bed(
        List<String> command,
        Path directory,
        Scale scale,
        @Nullable Path etcdBenchmark) {

    /** Fills a store. */
    @FunctionalInterface
    interface Seeding {
        void fill(ServerProcess server) throws IOException, InterruptedException;

        /** Puts the given number of keys in ascending order, and fails unless every put succeeds. */
        static Seeding of(Request put, long keys) {
            return server -> {
                try (ClosedLoop load = ClosedLoop.ascending(server.clientPort(), 10, 100, put)) {
                    LoadResult filled = load.run(server, keys);
                    if (filled.failed() > 0) {
                        throw new IOException(filled.failed() + " puts failed while filling, " + filled.firstFailure());
                    }
                }
            };
        }
    }

    /** Starts the server on an empty directory. */
    ServerProcess fresh() throws IOException {
        return ServerProcess.start(command, emptyRun());
    }

    /** Starts a cluster of this size, each member on an empty directory. */
    List<ServerProcess> cluster(int size) throws IOException {
        return cluster(size, false);
    }

    /** The same, optionally with automatic TLS. */
    List<ServerProcess> cluster(int size, boolean tls) throws IOException {
        return cluster(size, tls, _ -> command);
    }

    /** The same, with a command of its own for each member. */
    List<ServerProcess> cluster(int size, boolean tls, IntFunction<List<String>> commands) throws IOException {
        Path run = emptyRun();
        return ServerProcess.start(
                commands,
                IntStream.range(0, size)
                        .mapToObj(member -> run.resolve("member" + member))
                        .toList(),
                tls);
    }

    /** Deletes the last run's files and returns the path where {@link #again} will look for data. */
    Path emptyData() throws IOException {
        return ServerProcess.dataOf(Files.createDirectories(emptyRun()));
    }

    /** Starts the server on the data left by the last {@link #fresh} or {@link #seeded} run. */
    ServerProcess again() throws IOException {
        return ServerProcess.start(command, directory.resolve("run"));
    }

    /** Starts the server on a copy of a store that is populated on first use. */
    ServerProcess seeded(String name, Seeding seeding) throws IOException, InterruptedException {
        Path seed = directory.resolve("seed-" + name);
        if (!Files.exists(seed)) {
            Path growing = directory.resolve("seed-growing");
            delete(growing);
            try (ServerProcess server = ServerProcess.start(command, growing)) {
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
        delete(run);
        return run;
    }

    /** Deletes everything the runs left behind. */
    public void clear() throws IOException {
        delete(directory);
    }

    /** Copies and syncs, so that writeback of the copy does not affect the measurement. */
    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) throws IOException {
                Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path each, BasicFileAttributes attributes) throws IOException {
                Path copy = Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
                try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) return;
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path each, BasicFileAttributes attributes) throws IOException {
                Files.delete(each);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path each, @Nullable IOException failure) throws IOException {
                if (failure != null) throw failure;
                Files.delete(each);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
