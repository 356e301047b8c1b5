package io.binnacle.etcd.training;

import io.binnacle.base.Threads;
import io.binnacle.client.TrainingTls;
import io.binnacle.etcd.Etcd;
import io.binnacle.etcd.Machine;
import io.binnacle.etcd.Server;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.Logs;
import io.binnacle.etcd.proxy.ProxyCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;

/**
 * Run by the launcher to train the ahead-of-time cache (ADR 0005). Starts a single member with a gRPC proxy, and two
 * TLS clusters, in their own directories on free loopback ports, and sends them {@link TrainingCalls}. Last, it starts
 * as the program does. Runs on the main thread; exits with 0 if every call got a response and throws otherwise.
 */
final class Training {
    /** Enough for the quick compiler to take every method that runs once in a request. */
    private static final int ROUNDS = 400;

    private static final int MEMBERS = 2; // enough for an election, streams and appends between members

    private interface Client {
        void use(InetSocketAddress server) throws Exception;
    }

    private Training() {}

    /** Takes one argument: the directory to create. */
    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        train(directory.resolve("alone"), 1, "http", List.of("--snapshot-count=1000"), member -> {
            call(member, SocketFactory.getDefault());
            call(startProxy(member), SocketFactory.getDefault());
        });
        train(directory.resolve("auto"), MEMBERS, "https", List.of("--auto-tls", "--peer-auto-tls"), unused -> {});
        trainCertificates(directory);
        // This member ends only with the process. The environment is that of a real member, and must not reach it.
        Etcd.launch(line(directory.resolve("program"), 0, "http", freePeers(1, "http")), Map.of());
        System.exit(0);
    }

    private static void trainCertificates(Path directory) throws Exception {
        TrainingTls tls = TrainingTls.make(directory.resolve("tls"));
        List<String> flags = new ArrayList<>();
        for (String side : List.of("", "peer-")) {
            flags.add("--" + side + "cert-file=" + tls.certificate());
            flags.add("--" + side + "key-file=" + tls.key());
            flags.add("--" + side + "trusted-ca-file=" + tls.authority());
            flags.add("--" + side + "client-cert-auth");
        }
        SocketFactory sockets = tls.context().getSocketFactory();
        train(directory.resolve("cluster"), MEMBERS, "https", flags, member -> call(member, sockets));
    }

    /** Starts a cluster, lets the client use each member, and stops it. */
    private static void train(Path directory, int size, String scheme, List<String> flags, Client client)
            throws Exception {
        List<String> peers = freePeers(size, scheme);
        List<Server> members = new ArrayList<>();
        try {
            for (int number = 0; number < size; number++) {
                List<String> line = new ArrayList<>(flags);
                line.addAll(line(directory, number, scheme, peers));
                ServerConfig config = Etcd.configure(Flags.parse(line), Map.of(), log -> Logs.setUp(log));
                Runnable halt = () -> Runtime.getRuntime().halt(1);
                members.add(new Server(config, Machine.REAL, line, why -> halt.run(), () -> {}, halt));
            }
            for (Server member : members) member.serveWhenReady();
            for (Server member : members) client.use(member.clientAddress());
        } finally {
            for (Server member : members) member.close();
        }
    }

    private static void call(InetSocketAddress server, SocketFactory sockets) throws IOException {
        try (TrainingConnection connection = TrainingConnection.open(server, sockets)) {
            TrainingCalls calls = new TrainingCalls(connection);
            calls.frequent(ROUNDS);
            calls.occasional();
        }
        for (String path : List.of("/health", "/version", "/metrics")) {
            TrainingConnection.http(server, sockets, path, "");
        }
        // The first JSON request holds up every event loop that gets one, so its classes must be in the cache.
        TrainingConnection.http(server, sockets, "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}");
        TrainingConnection.http(server, sockets, "/v3/kv/range", "{\"key\":\"aw==\"}");
    }

    /** The proxy ends only with the process. */
    private static InetSocketAddress startProxy(InetSocketAddress member) throws IOException {
        int port = freePort();
        List<String> line = List.of(
                "grpc-proxy", "start", "--endpoints=127.0.0.1:" + member.getPort(), "--listen-addr=127.0.0.1:" + port);
        CompletableFuture<InetSocketAddress> ready = new CompletableFuture<>();
        Runnable serves = () -> ready.complete(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Threads.platform("proxy", (unused, thrown) -> ready.completeExceptionally(thrown))
                .start(() -> {
                    int code = new ProxyCommand(System.out, System.err, serves).run(line);
                    ready.completeExceptionally(new IOException("the proxy ended with code " + code));
                });
        return ready.join();
    }

    private static List<String> line(Path directory, int number, String scheme, List<String> peers) {
        String cluster = IntStream.range(0, peers.size())
                .mapToObj(each -> "m" + each + "=" + peers.get(each))
                .collect(Collectors.joining(","));
        return List.of(
                "--name=m" + number,
                "--data-dir=" + directory.resolve("m" + number),
                "--listen-client-urls=" + scheme + "://127.0.0.1:0",
                "--advertise-client-urls=" + scheme + "://127.0.0.1:0",
                "--listen-peer-urls=" + peers.get(number),
                "--initial-advertise-peer-urls=" + peers.get(number),
                "--initial-cluster=" + cluster);
    }

    private static List<String> freePeers(int size, String scheme) throws IOException {
        List<String> peers = new ArrayList<>();
        for (int number = 0; number < size; number++) peers.add(scheme + "://127.0.0.1:" + freePort());
        return peers;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
