package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Check;
import io.binnacle.prove.process.EmbeddedServer;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RunningServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Members on loopback, each with its own process and directory. A member can be stopped, killed, and restarted on the
 * same directory with a different server. Not thread-safe.
 */
public final class Cluster implements AutoCloseable {
    private static final Duration SETTLE_MAX = Duration.ofSeconds(60);
    private static final Duration PROBE_MAX = Duration.ofSeconds(3);
    private static final int LOG_LINES_SHOWN = 15;

    private final List<Node> nodes = new ArrayList<>();

    /** One member: its current setup, and its server if running. */
    private static final class Node {
        private ServerSetup setup;
        private EtcdClient client;
        private @Nullable RunningServer server;

        Node(ServerSetup setup) {
            this.setup = setup;
            this.client = EtcdClient.impatient(setup.clientAddress(), PROBE_MAX);
        }
    }

    private Cluster(List<ServerSetup> setups) {
        setups.forEach(setup -> nodes.add(new Node(setup)));
    }

    /**
     * Creates a loopback cluster with one member per command and waits until all are serving.
     *
     * @param flags passed to every member
     */
    public static Cluster found(Path directory, List<ServerCommand> commands, List<String> flags) throws StartFailure {
        return found(directory, commands, Collections.nCopies(commands.size(), ServerSetup.LOOPBACK), flags);
    }

    /** Creates a cluster with a given address for each member. */
    public static Cluster found(Path directory, List<ServerCommand> commands, List<String> hosts, List<String> flags)
            throws StartFailure {
        return start(ServerSetup.cluster(member -> directory.resolve("m" + member), hosts, flags), commands);
    }

    private static Cluster start(List<ServerSetup> setups, List<ServerCommand> commands) throws StartFailure {
        Cluster cluster = new Cluster(setups);
        try {
            cluster.startAll(commands);
            return cluster;
        } catch (StartFailure | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    /**
     * Creates a single-member cluster on loopback and reserves slots for members that may join later.
     *
     * @param flags passed to every member
     */
    public static Cluster foundOne(Path directory, ServerCommand command, int places, List<String> flags)
            throws StartFailure {
        List<String> hosts = Collections.nCopies(places, ServerSetup.LOOPBACK);
        List<ServerSetup> slots = ServerSetup.cluster(member -> directory.resolve("m" + member), hosts, flags);
        List<ServerSetup> alone = new ArrayList<>();
        for (int i = 0; i < places; i++) {
            ServerSetup slot = slots.get(i);
            alone.add(slot.asMember(i, "m" + i + "=" + slot.peerUrl(), "new"));
        }
        return start(alone, List.of(command));
    }

    /** The number of members, running or not. */
    public int size() {
        return nodes.size();
    }

    /** {@code host:port} of a member's client API. */
    public String address(int member) {
        return nodes.get(member).setup.clientAddress();
    }

    /** The client addresses of all members. */
    public List<String> addresses() {
        return nodes.stream().map(node -> node.setup.clientAddress()).toList();
    }

    /** A client for one member that fails fast while the member is down. Owned by the cluster. */
    public EtcdClient client(int member) {
        return nodes.get(member).client;
    }

    /** Makes the clients returned from now on log in as this user when authentication is enabled. */
    public void logIn(String user, String password) {
        nodes.forEach(node -> node.client = node.client.as(user, password, PROBE_MAX));
    }

    public List<Integer> running() {
        return IntStream.range(0, size()).filter(this::runs).boxed().toList();
    }

    /** The end of each process's log, to append to a failure message. */
    public String logs() {
        StringBuilder text = new StringBuilder();
        for (int member : running()) {
            if (!(nodes.get(member).server instanceof ServerProcess process)) continue;
            String state = process.exit() == null ? "running" : "exited with " + process.exit();
            text.append(
                    "\n--- m%d, %s, %s\n".formatted(member, process.command().name(), state));
            text.append(process.log().tail(LOG_LINES_SHOWN));
        }
        return text.toString();
    }

    /** The process of a running member. */
    public ServerProcess process(int member) {
        if (nodes.get(member).server instanceof ServerProcess process) return process;
        throw new IllegalStateException("member " + member + " is not running");
    }

    /** The URL at which other members reach this one. */
    public String peerUrl(int member) {
        return setup(member).peerUrl();
    }

    /** The value of {@code --initial-cluster} that names all members at their present addresses. */
    public String initialCluster() {
        return ServerSetup.initialCluster(nodes.stream().map(node -> node.setup).toList());
    }

    public Path database(int member) {
        return setup(member).dataDir().resolve("member/snap/db");
    }

    /** Whether a member has been started and not since terminated by this cluster. */
    public boolean runs(int member) {
        return nodes.get(member).server != null;
    }

    /**
     * Starts a member in an empty slot, joining a cluster to which it has already been added, and waits until it
     * serves. Learners also serve.
     *
     * @param members the value of {@code --initial-cluster}
     */
    public void join(int member, ServerCommand command, String members) throws StartFailure {
        prepareToJoin(member, members);
        start(member, command);
    }

    /** Gives a stopped member the flags of one that joins, with this {@code --initial-cluster}. */
    public void prepareToJoin(int member, String members) {
        nodes.get(member).setup = setup(member).asMember(member, members, "existing");
    }

    /** Assigns a new peer port to a stopped member. */
    public void move(int member) {
        Node node = nodes.get(member);
        ServerSetup old = node.setup;
        node.setup = new ServerSetup(
                old.dataDir(), old.host(), old.clientPort(), ServerSetup.freePort(), old.identity(), old.flags());
    }

    /** Starts a stopped member with additional flags, for this start only. */
    public void startWith(int member, ServerCommand command, List<String> flags) throws StartFailure {
        Node node = nodes.get(member);
        List<String> all = new ArrayList<>(node.setup.flags());
        all.addAll(flags);
        node.server = ServerProcess.launch(command, node.setup.withFlags(all));
        node.server.requireReady(SETTLE_MAX);
    }

    /** Starts Binnacle inside this JVM in a stopped member's place. It has no log and cannot be killed. */
    public void embed(int member, List<String> flags) throws StartFailure {
        Node node = nodes.get(member);
        node.server = EmbeddedServer.launch(node.setup.withFlags(flags));
        node.server.requireReady(SETTLE_MAX);
        node.client.reconnect();
    }

    /** A member's directory and ports. */
    public ServerSetup setup(int member) {
        return nodes.get(member).setup;
    }

    /** Waits for a member to exit on its own and returns its exit code. */
    public int awaitEnd(int member) {
        Integer exit = process(member).awaitExit(SETTLE_MAX);
        if (exit == null) {
            throw new IllegalStateException("m" + member + " still runs; its log ends:\n"
                    + process(member).log().tail(10));
        }
        nodes.get(member).server = null;
        return exit;
    }

    /** Deletes a stopped member's data. */
    public void wipe(int member) throws IOException {
        Directories.delete(nodes.get(member).setup.dataDir());
    }

    /** Stops a member gracefully; a process gets SIGTERM. */
    public void stop(int member) {
        int exit = Check.present(nodes.get(member).server).stop();
        nodes.get(member).server = null;
        if (exit != 0 && exit != 143) throw new IllegalStateException("member " + member + " ended with " + exit);
    }

    /** Kills a member with SIGKILL. */
    public void kill(int member) {
        process(member).kill();
        nodes.get(member).server = null;
    }

    /** Starts a member on its existing data with the given server, without waiting for it. */
    public void launch(int member, ServerCommand command) {
        nodes.get(member).server = ServerProcess.launch(command, setup(member));
    }

    /** Restarts a member on its existing data with the given server, and waits until it serves. */
    public void start(int member, ServerCommand command) throws StartFailure {
        launch(member, command);
        process(member).requireReady(SETTLE_MAX);
        client(member).reconnect();
    }

    /**
     * Starts all members, which must be stopped, and only then waits for them, since none serves until a majority is
     * running.
     */
    public void startAll(List<ServerCommand> commands) throws StartFailure {
        for (int i = 0; i < commands.size(); i++) launch(i, commands.get(i));
        for (int i = 0; i < commands.size(); i++) process(i).requireReady(SETTLE_MAX);
    }

    /** Waits until all running members report the same leader, and returns it. */
    public int awaitLeader() {
        int[] leader = {-1};
        Waiting.until("all members agree on a leader", SETTLE_MAX, Duration.ofMillis(150), () -> {
            Optional<Integer> agreed = leader();
            agreed.ifPresent(number -> leader[0] = number);
            return agreed.isPresent();
        });
        return leader[0];
    }

    /** Transfers leadership to a member, trying again if an election intervenes. */
    public void lead(int member) {
        long id = client(member).awaitHeader().getMemberId();

        Waiting.until("m" + member + " as the leader", SETTLE_MAX, () -> {
            int leader = awaitLeader();
            if (leader == member) return true;
            var answer = client(leader).moveLeader(id);
            if (answer instanceof CallResult.Failed<?> failed
                    && !failed.unknownOutcome()
                    && !failed.message().endsWith("not leader")) {
                throw new IllegalStateException("moving leadership to m" + member + ": " + failed);
            }
            return false;
        });
    }

    private Optional<Integer> leader() {
        long leaderId = 0;
        int number = -1;
        for (int i = 0; i < nodes.size(); i++) {
            if (!runs(i)) continue;
            if (!(client(i).status() instanceof CallResult.Done<StatusResponse>(StatusResponse status))
                    || status.getLeader() == 0) {
                return Optional.empty();
            }
            if (leaderId != 0 && leaderId != status.getLeader()) return Optional.empty();
            leaderId = status.getLeader();
            if (leaderId == status.getHeader().getMemberId()) number = i;
        }
        return number < 0 ? Optional.empty() : Optional.of(number);
    }

    /** Waits until all running members have the same revision and hash. There must be no concurrent writes. */
    public void awaitEqualHashes() {
        Waiting.until("equal hashes on all members: " + hashes(), SETTLE_MAX, () -> {
            Map<String, String> all = hashes();

            return all.values().stream().distinct().count() == 1 && !all.containsValue("");
        });
    }

    /** Requires equal hashes at the current revision. Writes may go on, compactions may not. */
    public void requireEqualHashes() {
        requireEqualHashes(client(running().getFirst()).awaitReads());
    }

    /** Returns the hash that all running members must have at a revision. Writes may go on, compactions may not. */
    public int requireEqualHashes(long revision) {
        List<Integer> hashes = new ArrayList<>();
        for (int member : running()) {
            client(member).awaitReads();
            hashes.add(EtcdClient.await(
                            "the hash of m" + member, () -> client(member).hashKv(revision))
                    .getHash());
        }
        if (Set.copyOf(hashes).size() > 1) {
            throw new IllegalStateException("members " + running() + " have hashes " + hashes + " at " + revision);
        }
        return hashes.getFirst();
    }

    /** The revision and hash of each running member; empty for a member that does not return them. */
    public Map<String, String> hashes() {
        Map<String, String> all = new TreeMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (runs(i)) {
                all.put(
                        "m" + i,
                        client(i).hashKv(0) instanceof CallResult.Done<HashKVResponse>(HashKVResponse h)
                                ? h.getHeader().getRevision() + "/" + h.getHash() + "/" + h.getCompactRevision()
                                : "");
            }
        }
        return all;
    }

    @Override
    public void close() {
        for (Node node : nodes) {
            if (node.server instanceof ServerProcess process) process.close();
            node.client.close();
        }
        for (Node node : nodes) {
            if (node.server instanceof EmbeddedServer embedded) embedded.close();
        }
    }
}
