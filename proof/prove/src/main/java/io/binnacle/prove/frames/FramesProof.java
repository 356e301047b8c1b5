package io.binnacle.prove.frames;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Opens a series of connections full of corrupted frames to one server. The server must close each one once the client
 * has finished sending, keep serving a healthy client throughout, and log no errors. At the end it must go idle and, if
 * it is a JVM, have leaked no buffers (Netty's detector at PARANOID, after a garbage collection). Not thread-safe;
 * single use.
 */
public final class FramesProof {
    private static final int FRAMES_PER_CONNECTION = 200;
    private static final int CONNECTIONS_BETWEEN_PROBES = 25;
    private static final int PROBES_AFTER_COLLECTION = 300; // the detector reports leaks when buffers are allocated
    private static final Duration CLOSE_MAX = Duration.ofSeconds(20);
    private static final Duration REST_MAX = Duration.ofSeconds(60);
    private static final Duration REST_WINDOW = Duration.ofMillis(500);
    private static final Duration REST_CPU_MAX = Duration.ofMillis(100);

    private final ServerCommand command;
    private final ServerSetup setup;
    private final long seed;
    private final boolean jvm;

    /** {@code directory} must be empty. */
    public FramesProof(ServerCommand command, Path directory, long seed) {
        this.jvm = !command.isEtcd();
        this.command = jvm ? watched(command) : command;
        this.setup = ServerSetup.recorded(directory.resolve("data"), List.of());
        this.seed = seed;
    }

    private static ServerCommand watched(ServerCommand command) {
        return command.under("env", "BINNACLE_AOT=off", "BINNACLE_JAVA_OPTS=-Dio.netty.leakDetection.level=paranoid");
    }

    /** Sends the given number of frames. Returns a description of the server's failure, or empty on success. */
    public Optional<String> run(int frames) throws StartFailure {
        Random random = new Random(seed);
        try (Node member = Node.serving(command, setup)) {
            ServerProcess server = member.process();
            EtcdClient healthy = member.client();
            for (int done = 0, connections = 0; done < frames; done += FRAMES_PER_CONNECTION) {
                connection(new FrameWriter(random).connection(FRAMES_PER_CONNECTION), done);
                if (++connections % CONNECTIONS_BETWEEN_PROBES == 0) probe(healthy);
            }
            atRest(server);
            if (jvm) noLeak(server, healthy);
            Optional<String> error = server.log().lines().stream()
                    .filter(line -> jvm
                            && (line.contains("LEAK")
                                    || line.contains("\"level\":\"error\"")
                                    || line.contains("xception")))
                    .findFirst();
            server.stop();
            return error.map(line -> "it logged " + line);
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void connection(byte[] bytes, int number) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), setup.clientPort())) {
            socket.setSoTimeout((int) CLOSE_MAX.toMillis());
            Thread reader = Thread.ofVirtual().start(() -> drain(socket));
            try {
                socket.getOutputStream().write(bytes);
                socket.shutdownOutput();
            } catch (IOException closedByServer) {
                // expected after corrupt frames; the reader sees the close
            }
            if (!reader.join(CLOSE_MAX)) {
                throw new IllegalStateException(
                        "the connection from frame " + number + " on is still open after " + CLOSE_MAX);
            }
        } catch (IOException e) {
            throw new IllegalStateException("no connection at frame " + number, e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    private static void drain(Socket socket) {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // a reset also counts as a close
        }
    }

    private static void probe(EtcdClient healthy) {
        healthy.status().orThrow();
        healthy.everything();
    }

    /** Waits for near-zero CPU use, which an idle server reaches and one in an infinite loop never does. */
    private static void atRest(ServerProcess server) {
        Waiting.until("the server is idle after the last frame", REST_MAX, () -> {
            Duration before = cpu(server);
            Waiting.pause(REST_WINDOW);
            return cpu(server).minus(before).compareTo(REST_CPU_MAX) < 0;
        });
    }

    private static Duration cpu(ServerProcess server) {
        return server.handle().info().totalCpuDuration().orElseThrow();
    }

    private static void noLeak(ServerProcess server, EtcdClient healthy) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        ToolRun.of(jcmd, Long.toString(server.pid()), "GC.run").output();
        for (int i = 0; i < PROBES_AFTER_COLLECTION; i++) probe(healthy);
    }
}
