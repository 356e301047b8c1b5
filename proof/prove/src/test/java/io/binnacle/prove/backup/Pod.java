package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.command.Output;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A member as a process and its sidecar in this JVM, with the test in the role of etcd-wrapper. */
final class Pod implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);
    /** The log of stand-ins. */
    static final Log ERRORS = new Log(new Output(System.err), 2);

    private static final Pattern SERVING = Pattern.compile("Serving HTTPS? on [0-9.]+:(\\d+)");

    final Path folder;
    final Path dataDir;
    final String name;
    final int clientPort = ServerSetup.freePort();
    final int peerPort = ServerSetup.freePort();
    final Map<String, String> environment = new HashMap<>();

    private final ServerCommand server;
    private @Nullable Node member;
    private @Nullable RunningTool sidecar;
    private int port;

    /** A pod whose member is etcd 3.7. */
    Pod(Path home, int ordinal) throws IOException {
        this(home, ordinal, Needs.etcd37().server());
    }

    Pod(Path home, int ordinal, ServerCommand server) throws IOException {
        this.server = server;
        name = "etcd-main-" + ordinal;
        folder = Files.createDirectories(home.resolve(name));
        dataDir = folder.resolve("new.etcd");
        environment.putAll(Map.of(
                "HOME",
                home.toString(),
                "ETCD_CONF",
                configFile().toString(),
                "POD_NAME",
                name,
                "POD_NAMESPACE",
                "shoot--test"));
    }

    Path configFile() {
        return folder.resolve("etcd.yaml");
    }

    String clientUrl() {
        return "http://127.0.0.1:" + clientPort;
    }

    String peerUrl() {
        return "http://127.0.0.1:" + peerPort;
    }

    /** The settings that every form of this member's configuration has. */
    private String settings(List<Pod> cluster) {
        return """
            data-dir: %s
            listen-client-urls: %s
            listen-peer-urls: %s
            initial-cluster: %s
            heartbeat-interval: %s
            election-timeout: %<s0
            """.formatted(
                dataDir,
                clientUrl(),
                peerUrl(),
                cluster.stream().map(pod -> pod.name + "=" + pod.peerUrl()).collect(Collectors.joining(",")),
                cluster.size() == 1 ? 10 : 200);
    }

    /** A configuration for starting without the sidecar. */
    String ownConfig(List<Pod> cluster) {
        return settings(cluster)
                + "name: %s\nadvertise-client-urls: %s\ninitial-advertise-peer-urls: %s\n"
                        .formatted(name, clientUrl(), peerUrl());
    }

    /** A configuration as etcd-druid writes it. */
    String sharedConfig(List<Pod> cluster) {
        return settings(cluster) + "advertise-client-urls:\n" + byName(cluster, Pod::clientUrl)
                + "initial-advertise-peer-urls:\n" + byName(cluster, Pod::peerUrl);
    }

    private static String byName(List<Pod> cluster, Function<Pod, String> url) {
        return cluster.stream()
                .map(pod -> "  " + pod.name + ": [\"" + url.apply(pod) + "\"]\n")
                .collect(Collectors.joining());
    }

    /** Starts the member without waiting, since it may need others for a quorum. */
    void launch(String config) throws IOException {
        Path file = Files.writeString(folder.resolve("served.yaml"), config);
        List<String> flags = List.of("--config-file=" + file);
        if (member != null) member.close();
        var setup = new ServerSetup(dataDir, ServerSetup.LOOPBACK, clientPort, peerPort, List.of(), flags);
        member = new Node(name, setup.host(), setup, PATIENCE);
        member.launch(server);
    }

    ServerProcess member() {
        return Objects.requireNonNull(member).process();
    }

    /** Waits until the member is ready, and returns its client. */
    EtcdClient client() {
        assertThat(member().awaitReady(PATIENCE))
                .as(() -> String.join("\n", member().log().lines()))
                .isTrue();
        return Objects.requireNonNull(member).client();
    }

    StatusResponse status() {
        return EtcdClient.await("the status of " + name, client()::status);
    }

    void put(String key, String value) {
        client().write(Kv.put(key, value));
    }

    /** Starts a command of etcdbrctl in this pod. */
    RunningTool run(List<String> arguments) {
        return new InProcessTool(Etcdbrctl::run).start(arguments, environment, folder, new byte[0], false);
    }

    /** Starts the sidecar. No schedule comes due, and nothing is deleted. */
    void serve(List<String> flags) {
        serve(flags, ServerSetup.LOOPBACK, 0);
    }

    void serve(List<String> flags, String address, int askedPort) {
        List<String> line = new ArrayList<>(List.of("server"));
        line.addAll(flags);
        line.addAll(List.of(
                "--server-address=" + address,
                "--server-port=" + askedPort,
                "--reelection-period=1001ms",
                "--schedule=@every 24h",
                "--defragmentation-schedule=@every 24h",
                "--garbage-collection-period=0"));
        sidecar = run(line);
        Waiting.until(
                "the sidecar's start",
                PATIENCE,
                () -> SERVING.matcher(log()).find() || log().matches("(?s).*(level=fatal|Error:).*"));
        Matcher serving = SERVING.matcher(log());
        assertThat(serving.find()).as(this::log).isTrue();
        port = Integer.parseInt(serving.group(1));
    }

    /** Writes a certificate for the sidecar and its key, as the files {@code c} and {@code k}. */
    void makeCertificate() throws IOException, GeneralSecurityException {
        List<String> hosts = List.of("127.0.0.1", "127.0.0.2");
        var made = new CertificateFolder(folder).add("own", name, hosts, CertificateFolder.BOTH, null);
        Files.writeString(folder.resolve("c"), made.certificatePem());
        Files.writeString(folder.resolve("k"), made.keyPem());
    }

    int port() {
        return port;
    }

    String log() {
        return sidecar == null ? "" : sidecar.errors();
    }

    void awaitLog(String words) {
        Waiting.until(name + " to log " + words, PATIENCE, () -> log().contains(words));
    }

    String get(String path) {
        try {
            return Http1.get(port, path).text();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Polls a path until its body is acceptable. */
    String await(String path, Predicate<String> acceptable) {
        return Waiting.answer(path, PATIENCE, Duration.ofMillis(25), () -> get(path), acceptable);
    }

    String awaitInitialization() {
        return await("/initialization/status", status -> !status.equals("Progress"));
    }

    /** Stops the sidecar as SIGTERM does, if it runs. */
    void stopSidecar() {
        if (sidecar == null) return;
        sidecar.await(Duration.ZERO); // interrupts it
        assertThat(sidecar.await(PATIENCE)).as(this::log).isZero();
    }

    @Override
    public void close() {
        try {
            stopSidecar();
        } finally {
            if (member != null) member.close();
        }
    }
}
