package io.binnacle.bench.process;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/**
 * A member process and its readings. Its output goes to {@code server.log} next to the data directory, so that the JVM
 * that generates the load need not read it. Does not outlive this JVM.
 */
public final class MeasuredServer implements AutoCloseable {

    /** This flag is set to 8 GiB unless the command has it. */
    public static final String QUOTA = "--quota-backend-bytes";

    private static final long START_SECONDS_MAX = 1_800;
    private static final Duration STOP_MAX = Duration.ofMinutes(1);
    private static final long POLL_NANOS = 2_000_000;
    private static final String SECURE = ",https://127.0.0.1:";

    private final Path log;
    private final ServerProcess process;
    private final long startNanos;
    private final Thread endWithUs;
    private long servingNanos;

    private MeasuredServer(ServerCommand command, ServerSetup setup) throws IOException {
        log = Files.createDirectories(setup.dataDir().resolveSibling("")).resolve("server.log");
        startNanos = System.nanoTime();
        try {
            process = ServerProcess.launch(command, setup, ProcessBuilder.Redirect.appendTo(log.toFile()));
        } catch (UncheckedIOException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
        endWithUs = new Thread(process.handle()::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(endWithUs);
    }

    /**
     * Starts a server and waits until it serves.
     *
     * @param command the program and leading arguments of an etcd-compatible server
     * @param directory receives {@code data} and {@code server.log}; may hold {@code data} from an earlier run
     * @throws IOException if it does not serve within half an hour
     */
    public static MeasuredServer start(List<String> command, Path directory) throws IOException {
        return start(_ -> command, List.of(directory), List.of()).getFirst();
    }

    /** The data directory of a server started in this directory. */
    public static Path dataOf(Path directory) {
        return directory.resolve("data");
    }

    /**
     * Starts a cluster with one member per directory and waits until all are serving.
     *
     * @param commands the command of each member, by its position
     * @param tls the flags of TLS, if any. With them, each member also has a {@link #securePort}
     */
    public static List<MeasuredServer> start(
            IntFunction<List<String>> commands, List<Path> directories, List<String> tls) throws IOException {
        List<ServerSetup> setups = ServerSetup.cluster(
                member -> dataOf(directories.get(member)),
                Collections.nCopies(directories.size(), ServerSetup.LOOPBACK),
                tls);
        List<MeasuredServer> members = new ArrayList<>();
        try {
            for (ServerSetup setup : setups) {
                List<String> command = commands.apply(members.size());
                List<String> flags = new ArrayList<>(setup.flags());
                if (!command.contains(QUOTA)) flags.add(QUOTA + "=" + (8L << 30));
                if (!tls.isEmpty())
                    flags.add("--listen-client-urls=http://" + setup.clientAddress() + SECURE + ServerSetup.freePort());
                members.add(new MeasuredServer(new ServerCommand("measured", "", command), setup.withFlags(flags)));
            }
            for (MeasuredServer member : members) member.awaitServing();
            return members;
        } catch (IOException failed) {
            members.forEach(MeasuredServer::close);
            throw failed;
        }
    }

    /** Restarts closed members on their directories and ports, with further flags, and waits until they serve. */
    public static List<MeasuredServer> again(List<MeasuredServer> stopped, String... more) throws IOException {
        List<MeasuredServer> members = new ArrayList<>();
        try {
            for (MeasuredServer old : stopped) {
                ServerSetup setup = old.process.setup().plus(List.of(more));
                members.add(new MeasuredServer(old.process.command(), setup));
            }
            for (MeasuredServer member : members) member.awaitServing();
            return members;
        } catch (IOException failed) {
            members.forEach(MeasuredServer::close);
            throw failed;
        }
    }

    public boolean hasLogged(String text) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1).contains(text);
    }

    /** Looks into the log once a second. */
    public void awaitLog(String text, long secondsMax) throws IOException {
        for (long seconds = 0; !hasLogged(text); seconds++) {
            if (seconds == secondsMax || process.awaitExit(Duration.ofSeconds(1)) != null) {
                throw new IOException("no \"" + text + "\"; tail of " + log + ":\n" + tail());
            }
        }
    }

    private void awaitServing() throws IOException {
        while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(START_SECONDS_MAX)) {
            if (process.exit() != null) break;
            try {
                if (isHealthy()) {
                    servingNanos = System.nanoTime() - startNanos;
                    return;
                }
            } catch (IOException notYet) {
                if (process.exit() != null) break;
            }
            LockSupport.parkNanos(Math.max(POLL_NANOS, (System.nanoTime() - startNanos) / 1000));
        }
        throw new IOException("the server is not serving; tail of " + log + ":\n" + tail());
    }

    private String tail() throws IOException {
        List<String> lines = Files.readAllLines(log);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    }

    /**
     * The time from process start to the first successful response from {@code /health}, which performs a linearizable
     * read.
     */
    public long servingNanos() {
        return servingNanos;
    }

    /** Asks {@code /health}, on a new connection. */
    public boolean isHealthy() throws IOException {
        return Http1.get(clientPort(), "/health").status() == 200;
    }

    public int clientPort() {
        return process.setup().clientPort();
    }

    /** The encrypted client port of a member that was started with TLS. */
    public int securePort() {
        String flag = process.setup().flags().stream()
                .filter(each -> each.contains(SECURE))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(flag.substring(flag.lastIndexOf(':') + 1));
    }

    public Path dataDir() {
        return process.setup().dataDir();
    }

    public String peerUrl() {
        return process.setup().peerUrl();
    }

    /** The bytes that the process has had to fetch from the disk. */
    public long diskReadBytes() throws IOException {
        return ProcReading.diskReadBytes(process.pid());
    }

    /** Scrapes {@code /metrics}. */
    public Metrics metrics() throws IOException {
        return Metrics.scrape(clientPort());
    }

    /** Reads the process's current statistics from Linux. */
    public ProcReading reading() throws IOException {
        return ProcReading.of(process.pid());
    }

    /** Sends SIGKILL. The caller must still close this. */
    public void kill() {
        process.handle().destroyForcibly();
    }

    public MemoryWatch watchMemory() {
        return new MemoryWatch(process.pid());
    }

    /** Asks the process to stop, and kills it after a minute. */
    @Override
    public void close() {
        process.handle().destroy();
        if (process.awaitExit(STOP_MAX) == null) process.kill();
        Runtime.getRuntime().removeShutdownHook(endWithUs);
    }
}
