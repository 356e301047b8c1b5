package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Check;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.EmbeddedServer;
import io.binnacle.prove.process.RunningServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.SlowSync;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node is the place of one member: its directory, its ports, a client, and the server that runs there now, if any. It
 * outlives its servers, which may be of different kinds. Not thread-safe, except for its clients.
 */
public final class Node implements AutoCloseable {
    /** How long a supervisor lets a member rest between two starts. */
    private static final Duration RESTART_PAUSE = Duration.ofSeconds(2);

    private static final int LOG_LINES_SHOWN = 25;
    private static final Duration READY_MAX = Duration.ofMinutes(3); // generous, to allow for a busy machine
    private static final Duration LONE_CALL_MAX = Duration.ofSeconds(15);

    private final String name;
    private final String peerHost;
    private final Duration callMax;
    private ServerSetup setup;
    private EtcdClient client;
    private @Nullable RunningServer server;
    private long launchedNanos = System.nanoTime();

    /** Zero while any id will do. */
    private volatile long clusterId;

    private volatile String stranger = "";

    /**
     * @param peerHost where it tells its peers that it is, which need not be where it listens
     * @param callMax how long a call of its {@link #client} may take; calls fail at once while no server runs
     */
    public Node(String name, String peerHost, ServerSetup setup, Duration callMax) {
        this.name = name;
        this.peerHost = peerHost;
        this.setup = setup;
        this.callMax = callMax;
        this.client = EtcdClient.impatient(address(), callMax);
    }

    /** The place of a cluster's only member, where no server runs yet. */
    public static Node alone(ServerSetup setup) {
        return new Node("the member", setup.host(), setup, LONE_CALL_MAX);
    }

    /** Starts a cluster's only member, and waits until it answers reads. */
    public static Node serving(ServerCommand command, ServerSetup setup) throws StartFailure {
        Node node = alone(setup);
        try {
            node.serve(command);
            return node;
        } catch (StartFailure | RuntimeException failure) {
            node.close();
            throw failure;
        }
    }

    /** The same, for a member with the identity of the recorded scenarios. */
    public static Node serving(ServerCommand command, Path dataDir, String... flags) throws StartFailure {
        return serving(command, ServerSetup.recorded(dataDir, List.of(flags)));
    }

    /** Starts a cluster's only member inside this JVM, and waits until it is ready. */
    public static Node embedded(ServerSetup setup) throws StartFailure {
        Node node = alone(setup);
        node.launch(EmbeddedServer::launch);
        node.requireReady(READY_MAX);
        return node;
    }

    public ServerSetup setup() {
        return setup;
    }

    /** Changes the setup of later starts. The client port must stay. */
    public void configure(ServerSetup next) {
        Check.that(next.clientAddress().equals(address()), "a node keeps its client port");
        setup = next;
    }

    public String name() {
        return name;
    }

    /** {@code host:port} of its client API. */
    public String address() {
        return setup.clientAddress();
    }

    public int clientPort() {
        return setup.clientPort();
    }

    public Path dataDir() {
        return setup.dataDir();
    }

    public String peerUrl() {
        return ServerSetup.peerScheme(setup.flags()) + "://" + peerHost + ":" + setup.peerPort();
    }

    public boolean is(Member member) {
        return member.getPeerURLsList().contains(peerUrl());
    }

    public EtcdClient client() {
        return client;
    }

    /** A client on a connection of its own, which the caller closes. */
    public EtcdClient connect(Duration most) {
        EtcdClient own = EtcdClient.impatient(address(), most);
        return clusterId == 0 ? own : own.showingHeadersTo(this::checkCluster);
    }

    void logIn(String user, String password) {
        client = client.as(user, password, callMax);
    }

    /** From now on, every answer to its clients must come from the cluster with this id; see {@link #stranger}. */
    public void expectCluster(long id) {
        clusterId = id;
        client.showingHeadersTo(this::checkCluster);
    }

    public long expectedCluster() {
        return clusterId;
    }

    private void checkCluster(ResponseHeader answer) {
        if (answer.getClusterId() == clusterId) return;
        stranger = "%s has answered as cluster %x, not %x".formatted(name, answer.getClusterId(), clusterId);
    }

    /** Describes an answer that has ever come from another cluster than the expected one; empty if none has. */
    public String stranger() {
        return stranger;
    }

    /** Whether a server was started here, and has not since been ended by this node. It may have exited. */
    public boolean runs() {
        return server != null;
    }

    public ServerProcess process() {
        if (server instanceof ServerProcess process) return process;
        throw new IllegalStateException("no process runs at " + name);
    }

    /** Starts a server in place of the present one, without waiting. The flags hold until it is ended. */
    public void launch(ServerCommand command, String... flags) {
        launch(command, setup.plus(List.of(flags)));
    }

    private void launch(ServerCommand command, ServerSetup used) {
        kill();
        launchedNanos = System.nanoTime();
        server = ServerProcess.launch(command, used);
    }

    /** Starts a server of any kind on a stopped node, without waiting. */
    public void launch(RunningServer.Launcher launcher) throws StartFailure {
        server = launcher.launch(setup);
    }

    public void requireReady(Duration most) throws StartFailure {
        Check.present(server).requireReady(most);
        client.reconnect();
    }

    /** Kills the present server, if there is one. Starts this one, and waits until it answers reads. */
    public void serve(ServerCommand command) throws StartFailure {
        launch(command);
        requireReady(READY_MAX);
        client.awaitReads();
    }

    public boolean hasStartedSince(long nanos) {
        return launchedNanos - nanos > 0;
    }

    /** Restarts a process that has exited, as systemd and the kubelet do. */
    public void supervise() {
        boolean rested = System.nanoTime() - launchedNanos > RESTART_PAUSE.toNanos();
        if (rested && server instanceof ServerProcess last && last.exit() != null) launch(last.command(), last.setup());
    }

    /** Stops the server gracefully, and returns its exit code. */
    public int stop() {
        int exit = Check.present(server).stop();
        server = null;
        return exit;
    }

    /** Kills the server with SIGKILL, if there is one. */
    public void kill() {
        if (server != null) server.kill();
        server = null;
    }

    /** Kills the server, and deletes its data. */
    public void wipe() throws IOException {
        kill();
        Directories.delete(dataDir());
    }

    /** Delays the syncs of a server that {@link SlowSync#of} its directory has wrapped. */
    public void delaySyncs(Duration delay) throws IOException {
        SlowSync.of(dataDir()).delay(delay, "");
    }

    /** Its status, if it answers now. */
    public Optional<StatusResponse> status() {
        return client.status().found();
    }

    public StatusResponse awaitStatus() {
        return EtcdClient.await("the status of " + name, client::status);
    }

    public long memberId() {
        return awaitStatus().getHeader().getMemberId();
    }

    public boolean leads() {
        return status().filter(
                        status -> status.getLeader() == status.getHeader().getMemberId())
                .isPresent();
    }

    /** The members that it knows of; none if it does not answer. */
    public List<Member> members() {
        return client.members().found().map(MemberListResponse::getMembersList).orElse(List.of());
    }

    /** Waits for a line of its process with this text. */
    public void awaitLog(String text) {
        process().log().await(text);
    }

    /** The state of its process and the end of its log, to append to a failure. */
    public String log() {
        if (!(server instanceof ServerProcess process)) return "";
        String state = process.exit() == null ? "running" : "exited with " + process.exit();
        return "\n--- %s, %s, %s\n%s"
                .formatted(name, process.command().name(), state, process.log().tail(LOG_LINES_SHOWN));
    }

    boolean isEmbedded() {
        return server instanceof EmbeddedServer;
    }

    @Override
    public void close() {
        client.close();
        if (server != null) server.close();
    }
}
