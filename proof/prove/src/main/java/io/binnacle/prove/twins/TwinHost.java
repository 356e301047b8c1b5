package io.binnacle.prove.twins;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Check;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.SlowSync;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A machine with an address, a disk and a supervisor that restarts its member. Not thread-safe. */
final class TwinHost implements AutoCloseable {
    static final int QUOTA_BYTES = 16_000_000;

    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int LOG_LINES = 25;
    private static final String GUARD = "member/guard.json";

    final String name;
    private final Path directory;
    private final SlowSync disk;
    private final ServerCommand server;
    private final int clientPort = ServerSetup.freePort();
    private final String peerHost;
    final int peerPort = ServerSetup.freePort();
    final EtcdClient client = EtcdClient.impatient(address(), Duration.ofSeconds(1));
    private List<String> identity = List.of();
    private @Nullable ServerProcess process;
    private long launchedNanos;

    /** The member listens on loopback, and tells its peers that it is at {@code peerHost}. */
    TwinHost(String name, String peerHost, Path directory, ServerCommand server) throws IOException {
        this.name = name;
        this.peerHost = peerHost;
        this.directory = Files.createDirectories(directory);
        this.disk = new SlowSync(Repository.root(), directory.resolve("delay"));
        this.server = disk.wrap(server).under("env", "ETCD_QUOTA_BACKEND_BYTES=" + QUOTA_BYTES);
    }

    String address() {
        return ServerSetup.LOOPBACK + ":" + clientPort;
    }

    String peerUrl() {
        return "http://" + peerHost + ":" + peerPort;
    }

    boolean is(Member member) {
        return member.getPeerURLsList().contains(peerUrl());
    }

    Path data() {
        return directory.resolve("data");
    }

    /** The flags that both the server and a restore take. */
    List<String> identity() {
        return identity;
    }

    void configure(List<TwinHost> cluster, String token) {
        identity = List.of(
                "--name=" + name,
                "--initial-advertise-peer-urls=" + peerUrl(),
                "--initial-cluster-token=" + token,
                cluster.stream()
                        .map(each -> each.name + "=" + each.peerUrl())
                        .collect(Collectors.joining(",", "--initial-cluster=", "")));
    }

    /** Starts the member. The flags override its usual ones, until it is killed. */
    void start(String... flags) {
        List<String> all = new ArrayList<>(List.of("--advertise-client-urls=http://" + address()));
        all.addAll(List.of(flags));
        launch(new ServerSetup(data(), ServerSetup.LOOPBACK, clientPort, peerPort, identity, all));
    }

    private void launch(ServerSetup setup) {
        kill();
        launchedNanos = System.nanoTime();
        process = ServerProcess.launch(server, setup);
    }

    void supervise() {
        if (process != null && process.exit() != null && System.nanoTime() - launchedNanos > RESTART_NANOS) {
            launch(process.setup());
        }
    }

    /** The member's latest run, which must not have been killed. */
    ServerProcess process() {
        return Check.present(process);
    }

    boolean hasStartedSince(long nanos) {
        return launchedNanos - nanos > 0;
    }

    void kill() {
        if (process != null) process.kill();
        process = null;
    }

    void wipe() throws IOException {
        kill();
        Directories.delete(data());
    }

    /**
     * Copies the data of the running member at one instant.
     *
     * @param ofDisk whether the guard file keeps its creation time, as in a disk snapshot; a hard link imitates that
     */
    void takeImage(boolean ofDisk) throws IOException {
        ServerProcess member = process();
        Path image = directory.resolve("image");
        member.pause();
        try {
            Waiting.until("the member to stop", Duration.ofSeconds(30), member::isPaused);
            ToolRun.of("cp", "-a", "--sparse=always", data().toString(), image.toString())
                    .output();
            if (ofDisk && Files.deleteIfExists(image.resolve(GUARD))) {
                Files.createLink(image.resolve(GUARD), data().resolve(GUARD));
            }
        } finally {
            member.resume();
        }
    }

    void revertToImage() throws IOException {
        wipe();
        Files.move(directory.resolve("image"), data());
    }

    void delaySyncs(Duration delay) throws IOException {
        disk.delay(delay, "");
    }

    StatusResponse status() {
        return EtcdClient.await("the status of " + name, client::status);
    }

    boolean leads() {
        return client.status() instanceof CallResult.Done<StatusResponse>(var status)
                && status.getLeader() == status.getHeader().getMemberId();
    }

    String log() {
        return process == null ? "" : process.log().tail(LOG_LINES);
    }

    @Override
    public void close() {
        kill();
        client.close();
    }
}
