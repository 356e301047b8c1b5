package io.binnacle.bench.process;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A member process, usually in a single-member cluster. Its output goes to {@code server.log} next to the data
 * directory. Does not outlive this JVM.
 */
public final class ServerProcess implements AutoCloseable {

    /** This flag is set to 8 GiB unless the command has it. */
    public static final String QUOTA = "--quota-backend-bytes";

    private static final long START_SECONDS_MAX = 120;
    private static final long STOP_SECONDS_MAX = 60;
    private static final long POLL_NANOS = 2_000_000;

    private final Launch launch;
    private final Process process;
    private final long startNanos;
    private final Thread endWithUs;

    /** The parameters for starting and restarting a member. */
    private record Launch(List<String> line, int clientPort, Path directory) {

        Path log() {
            return directory.resolve("server.log");
        }
    }

    private ServerProcess(Launch launch) throws IOException {
        this.launch = launch;
        Files.createDirectories(launch.directory());
        ProcessBuilder builder = new ProcessBuilder(launch.line())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(launch.log().toFile()));
        this.startNanos = System.nanoTime();
        this.process = builder.start();
        endWithUs = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(endWithUs);
    }

    /**
     * Starts a server and waits until it serves.
     *
     * @param command the program and leading arguments of an etcd-compatible server
     * @param directory receives {@code data} and {@code server.log}; may hold {@code data} from an earlier run
     * @throws IOException if it does not serve within two minutes
     */
    public static ServerProcess start(List<String> command, Path directory) throws IOException {
        return start(_ -> command, List.of(directory), false).getFirst();
    }

    /** The data directory of a server started in this directory. */
    public static Path dataOf(Path directory) {
        return directory.resolve("data");
    }

    /**
     * Starts a cluster with one member per directory and waits until all are serving.
     *
     * @param commands the command of each member, by its position
     * @param tls whether peers use automatic TLS, and each member also has an encrypted client port
     */
    public static List<ServerProcess> start(IntFunction<List<String>> commands, List<Path> directories, boolean tls)
            throws IOException {
        String peerHost = tls ? "https://127.0.0.1:" : "http://127.0.0.1:";
        int[] ports = freePorts(2 * directories.size());
        String cluster = IntStream.range(0, directories.size())
                .mapToObj(member -> "bench" + member + "=" + peerHost + ports[2 * member + 1])
                .collect(joining(","));
        List<ServerProcess> members = new ArrayList<>();
        try {
            for (int member = 0; member < directories.size(); member++) {
                String client = "http://127.0.0.1:" + ports[2 * member];
                String peer = peerHost + ports[2 * member + 1];
                List<String> line = new ArrayList<>(commands.apply(member));
                line.addAll(List.of(
                        "--name",
                        "bench" + member,
                        "--data-dir",
                        dataOf(directories.get(member)).toString(),
                        "--listen-client-urls",
                        tls ? client + ",https://127.0.0.1:0" : client,
                        "--advertise-client-urls",
                        client,
                        "--listen-peer-urls",
                        peer,
                        "--initial-advertise-peer-urls",
                        peer,
                        "--initial-cluster",
                        cluster));
                if (!line.contains(QUOTA)) line.addAll(List.of(QUOTA, Long.toString(8L << 30)));
                if (tls) line.addAll(List.of("--auto-tls", "--peer-auto-tls"));
                members.add(
                        new ServerProcess(new Launch(List.copyOf(line), ports[2 * member], directories.get(member))));
            }
            for (ServerProcess member : members) member.awaitServing();
            return members;
        } catch (IOException failed) {
            members.forEach(ServerProcess::close);
            throw failed;
        }
    }

    /**
     * Restarts the member on the same directory and ports, and waits until it serves. Call after closing this process.
     */
    public ServerProcess again() throws IOException {
        ServerProcess next = new ServerProcess(launch);
        try {
            next.awaitServing();
            return next;
        } catch (IOException failed) {
            next.close();
            throw failed;
        }
    }

    private long servingNanos;

    private void awaitServing() throws IOException {
        while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(START_SECONDS_MAX)) {
            if (!process.isAlive()) break;
            try {
                if (isHealthy()) {
                    servingNanos = System.nanoTime() - startNanos;
                    return;
                }
            } catch (IOException notYet) {
                if (!process.isAlive()) break;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw new IOException("the server is not serving; tail of " + launch.log() + ":\n" + tail());
    }

    private String tail() throws IOException {
        List<String> lines = Files.readAllLines(launch.log());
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
        return LoopbackHttp.get(clientPort(), "/health").startsWith("HTTP/1.1 200");
    }

    /** The port that clients use. */
    public int clientPort() {
        return launch.clientPort();
    }

    /** Scrapes {@code /metrics}. */
    public Metrics metrics() throws IOException {
        return new Metrics(LoopbackHttp.get(clientPort(), "/metrics"));
    }

    /** Reads the process's current statistics from Linux. */
    public ProcReading reading() throws IOException {
        return ProcReading.of(process.pid());
    }

    /** Reads the CPU time of the process's threads. */
    public ThreadTimes threadTimes() throws IOException {
        return new ThreadTimes(process.pid());
    }

    /** Sends SIGKILL. The caller must still close this. */
    public void kill() {
        process.destroyForcibly();
    }

    /** Starts sampling memory use. */
    public MemoryWatch watchMemory() {
        return new MemoryWatch(process.pid());
    }

    /** Asks the process to stop, and kills it after a minute. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().removeShutdownHook(endWithUs);
    }

    private static int[] freePorts(int count) {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int port = 0; port < count; port++) held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            int[] ports = held.stream().mapToInt(ServerSocket::getLocalPort).toArray();
            for (ServerSocket socket : held) socket.close();
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException("no free port on loopback", e);
        }
    }
}
