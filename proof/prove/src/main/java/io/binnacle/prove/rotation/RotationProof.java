package io.binnacle.prove.rotation;

import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Frames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Replaces a server's certificate under load, file by file as kubeadm does. No put may fail on existing or new
 * connections, and the new certificate must be presented immediately. Not thread-safe; single use.
 */
public final class RotationProof {
    private static final int WRITERS = 4;
    private static final int PUTS_A_CONNECTION = 20;
    private static final Duration SOON = Duration.ofSeconds(20);

    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong puts = new AtomicLong();
    private final AtomicLong connections = new AtomicLong();

    private final ServerCommand command;
    private final Path directory;
    private final CertificateFolder certificates;

    /** {@code directory} must be empty. */
    public RotationProof(ServerCommand command, Path directory) throws IOException {
        this.certificates = new CertificateFolder(directory);
        this.command = command;
        this.directory = directory;
    }

    /** Performs the given number of rotations. Returns a description of the failure, or empty on success. */
    public Optional<String> run(int rotations) throws IOException, StartFailure {
        try {
            List<String> hosts = List.of("localhost", "127.0.0.1");
            certificates.addAuthority("ca", "ca");
            certificates.add("server", "server", hosts, CertificateFolder.SERVER, "ca");
            certificates.add("second", "second", hosts, CertificateFolder.SERVER, "ca");
            certificates.add("client", "client", hosts, CertificateFolder.CLIENT, "ca");
            String client = directory.resolve("client").toString();
            ClientFiles files = new ClientFiles(client + ".crt", client + ".key", directory + "/ca.crt", false);
            return rotate(rotations, files.context());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("certificates of our own", impossible);
        }
    }

    private Optional<String> rotate(int rotations, SSLContext context) throws IOException, StartFailure {
        replace("server");
        ServerSetup setup = certificates.member(directory.resolve("data"), "current");
        int port = setup.clientPort();
        try (ServerProcess server = ServerProcess.start(command, setup)) {
            server.log().await("serving client traffic", SOON);
            AtomicBoolean over = new AtomicBoolean();
            List<Thread> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                boolean stays = i == 0;
                writers.add(Thread.ofVirtual().start(() -> write(port, context, stays, over)));
            }
            for (int round = 0; round < rotations && failures.isEmpty(); round++) {
                String next = round % 2 == 0 ? "second" : "server";
                long before = connections.get();
                replace(next);
                Waiting.until(
                        "the new certificate is served",
                        SOON,
                        () -> shown(port, context).equals(next));
                Waiting.until(
                        "clients have reconnected",
                        SOON,
                        () -> connections.get() >= before + WRITERS || !failures.isEmpty());
            }
            over.set(true);
            writers.forEach(Waiting::join);
            server.log().lines().stream()
                    .filter(line -> line.contains("rejected connection"))
                    .forEach(failures::add);
        }
        System.out.println("rotations: " + rotations + ", puts: " + puts + ", connections: " + connections
                + ", failed: " + failures.size());
        return failures.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", failures));
    }

    /** Replaces the key and then the certificate, so that they briefly do not match. */
    private void replace(String by) throws IOException {
        for (String kind : List.of(".key", ".crt")) {
            Path fresh = Files.copy(
                    directory.resolve(by + kind),
                    directory.resolve("fresh" + kind),
                    StandardCopyOption.REPLACE_EXISTING);
            Files.move(fresh, directory.resolve("current" + kind), StandardCopyOption.ATOMIC_MOVE);
            Waiting.pause(Duration.ofMillis(20));
        }
    }

    private void write(int port, SSLContext context, boolean stays, AtomicBoolean over) {
        while (!over.get()) {
            try (HttpClient client = HttpClient.newBuilder()
                    .sslContext(context)
                    .version(HttpClient.Version.HTTP_2)
                    .build()) {
                connections.incrementAndGet();
                for (int i = 0; (stays || i < PUTS_A_CONNECTION) && !over.get(); i++) put(client, port);
            }
        }
    }

    /** A hand-built gRPC call. A response message proves success, since a rejection has none. */
    private void put(HttpClient client, int port) {
        byte[] frame = Frames.grpc(Kv.put("k", "v").build().toByteArray());
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://localhost:" + port + "/etcdserverpb.KV/Put"))
                .timeout(SOON)
                .header("content-type", "application/grpc")
                .header("te", "trailers")
                .POST(HttpRequest.BodyPublishers.ofByteArray(frame))
                .build();
        try {
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200 || response.body().length <= 5) {
                failures.add("status " + response.headers());
            } else {
                puts.incrementAndGet();
            }
        } catch (IOException failed) {
            failures.add(failed.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            failures.add("interrupted");
        }
    }

    private static String shown(int port, SSLContext context) {
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.startHandshake();
            X509Certificate own = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return own.getSubjectX500Principal().getName().replace("CN=", "");
        } catch (IOException failed) {
            return failed.toString();
        }
    }
}
