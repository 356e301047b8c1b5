package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.io.SystemDisk;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The member of a drill: a process on free loopback ports, with its files in a private directory.
 *
 * <p>It holds all of production's keys, so both ports admit only a certificate from that directory. The certificate
 * names root, which also lets the drill read a store with authentication.
 */
final class DrillMember implements Closeable {
    static final String NAME = "drill";

    private static final String HOST = "127.0.0.1";
    private static final Duration VALIDITY = Duration.ofDays(365);
    private static final long POLL_MILLIS = 100;
    private static final int LOG_TAIL_BYTES = 2000;

    private final Path directory;
    /** These hold the ports until the member starts. */
    private final ServerSocket clients = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST));

    private final ServerSocket peers = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST));
    private @Nullable Process process;

    DrillMember(Path directory) throws IOException {
        this.directory = directory.toAbsolutePath();
    }

    Path dataDir() {
        return directory.resolve("data");
    }

    String peerUrl() {
        return "https://" + HOST + ":" + peers.getLocalPort();
    }

    String clientUrl() {
        return "https://" + HOST + ":" + clients.getLocalPort();
    }

    /** Starts the server on the data directory, and returns its process id. */
    long start(Path server, Map<String, String> environment) throws IOException {
        certify();
        List<String> line = new ArrayList<>(List.of(
                server.toString(),
                "--name=" + NAME,
                "--data-dir=" + dataDir(),
                "--quota-backend-bytes=-1",
                "--listen-client-urls=" + clientUrl(),
                "--advertise-client-urls=" + clientUrl(),
                "--listen-peer-urls=" + peerUrl(),
                "--initial-advertise-peer-urls=" + peerUrl()));
        for (String side : List.of("--", "--peer-")) {
            line.addAll(List.of(
                    side + "client-cert-auth",
                    side + "trusted-ca-file=" + certificate(),
                    side + "cert-file=" + certificate(),
                    side + "key-file=" + key()));
        }
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile());
        builder.environment().clear();
        environment.forEach((name, value) -> {
            if (!isMembersSetting(name)) builder.environment().put(name, value);
        });
        clients.close();
        peers.close();
        process = builder.start();
        return process.pid();
    }

    /** Such a variable could make the member join production, or write to its files, or report to its systemd. */
    private static boolean isMembersSetting(String variable) {
        return variable.matches("ETCD_.*|BINNACLE_(?!AOT$).*|NOTIFY_SOCKET");
    }

    private void certify() throws IOException {
        List<String> usages = List.of(CertificateMaker.Subject.SERVER, CertificateMaker.Subject.CLIENT);
        CertificateMaker.Subject root = new CertificateMaker.Subject("", "root", List.of(HOST), true, usages);
        Instant from = Instant.now().minus(Duration.ofDays(1));
        try {
            CertificateMaker.Made made =
                    CertificateMaker.make(root, "secp256r1", from, from.plus(VALIDITY), null, new SecureRandom());
            new SystemDisk().write(certificate(), Bytes.utf8(made.certificatePem()));
            new SystemDisk().write(key(), Bytes.utf8(made.keyPem()));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot make the drill's certificate", e);
        }
    }

    /** Waits for the member to serve, and reads its first key and the number of all at a revision. */
    RangeResponse read(long revision, Duration patience, Console console)
            throws IOException, CommandFailure, InterruptedException {
        Invocation connection = Program.parse(new Command(NAME, "").flags(ClusterFlags.flags()), flags(), console);
        ClusterConnection member = ClusterFlags.read(connection);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(KeyRanges.ZERO)
                .setRangeEnd(KeyRanges.ZERO)
                .setRevision(revision)
                .setLimit(1)
                .build();
        long beganNanos = System.nanoTime();
        while (true) {
            try (Client client = member.reach()) {
                return client.unary(Rpc.range(), request, member.callNanos());
            } catch (RpcFailure e) {
                if (process == null || process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    throw new IOException("the restored member has exited. Its log ends with: " + logTail(), e);
                }
                if (System.nanoTime() - beganNanos > patience.toNanos()) {
                    throw new IOException(
                            "the restored member does not serve within --start-timeout: " + e.description()
                                    + ". Its log ends with: " + logTail(),
                            e);
                }
            }
        }
    }

    private List<String> flags() {
        return List.of(
                "--endpoints=" + clientUrl(), "--cacert=" + certificate(), "--cert=" + certificate(), "--key=" + key());
    }

    /** The variables with which etcdctl and the other tools reach the member, as a shell's command. */
    String export() {
        return Stream.of(
                        "ETCDCTL_ENDPOINTS=" + clientUrl(),
                        "ETCDCTL_CACERT=" + certificate(),
                        "ETCDCTL_CERT=" + certificate(),
                        "ETCDCTL_KEY=" + key())
                .map(ReportText::forShell)
                .collect(Collectors.joining(" ", "export ", ""));
    }

    private String logTail() throws IOException {
        try (var in = Files.newInputStream(log())) {
            in.skipNBytes(Math.max(0, Files.size(log()) - LOG_TAIL_BYTES));
            return new String(in.readNBytes(LOG_TAIL_BYTES), StandardCharsets.UTF_8).strip();
        }
    }

    private Path certificate() {
        return directory.resolve("cert.pem");
    }

    private Path key() {
        return directory.resolve("key.pem");
    }

    private Path log() {
        return directory.resolve("member.log");
    }

    /** Lets the member outlive this object and this program. */
    void keep() {
        process = null;
    }

    /** Kills the member, whose data is of no further use. */
    @Override
    public void close() throws IOException {
        try (clients;
                peers) {
            if (process == null) return;
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
