package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.EmbeddedServer;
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
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@link Node}s of one cluster, by number. A member can be stopped, killed, and restarted on the same directory
 * with a different server. Not thread-safe.
 */
public final class Cluster implements AutoCloseable {
    private static final Duration SETTLE_MAX = Duration.ofSeconds(60);
    private static final Duration PROBE_MAX = Duration.ofSeconds(3);

    private final List<Node> nodes = new ArrayList<>();

    /** A cluster of these members, none of which runs yet. */
    public Cluster(List<ServerSetup> setups) {
        setups.forEach(this::add);
    }

    /**
     * Creates a loopback cluster with one member per command and waits until all are serving.
     *
     * @param flags passed to every member
     */
    public static Cluster found(Path directory, List<ServerCommand> commands, List<String> flags) throws StartFailure {
        return start(ServerSetup.cluster(directory, commands.size(), flags), commands);
    }

    /** The same, with this many members of one kind. */
    public static Cluster found(Path directory, int size, ServerCommand command, String... flags) throws StartFailure {
        return found(directory, Collections.nCopies(size, command), List.of(flags));
    }

    /** Starts one member for each command, on the first setups, and waits until all are serving. */
    public static Cluster start(List<ServerSetup> setups, List<ServerCommand> commands) throws StartFailure {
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
        List<ServerSetup> slots = ServerSetup.cluster(directory, places, flags);
        List<ServerSetup> alone = new ArrayList<>();
        for (int i = 0; i < places; i++) {
            ServerSetup slot = slots.get(i);
            alone.add(slot.asMember(i, "m" + i + "=" + slot.peerUrl(), "new"));
        }
        return start(alone, List.of(command));
    }

    /** Makes a place for a further member. */
    public Node add(ServerSetup setup) {
        nodes.add(new Node("m" + size(), setup.host(), setup, PROBE_MAX));
        return nodes.getLast();
    }

    public Node node(int member) {
        return nodes.get(member);
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    /** The number of members, running or not. */
    public int size() {
        return nodes.size();
    }

    /** {@code host:port} of a member's client API. */
    public String address(int member) {
        return node(member).address();
    }

    /** The client addresses of all members. */
    public List<String> addresses() {
        return nodes.stream().map(Node::address).toList();
    }

    /** A client for one member that fails fast while the member is down. Owned by the cluster. */
    public EtcdClient client(int member) {
        return node(member).client();
    }

    /** Makes the clients returned from now on log in as this user when authentication is enabled. */
    public void logIn(String user, String password) {
        nodes.forEach(node -> node.logIn(user, password));
    }

    public List<Integer> running() {
        return IntStream.range(0, size()).filter(this::runs).boxed().toList();
    }

    /** The end of each process's log, to append to a failure message. */
    public String logs() {
        return nodes.stream().map(Node::log).collect(Collectors.joining());
    }

    /** The process of a running member. */
    public ServerProcess process(int member) {
        return node(member).process();
    }

    /** The URL at which other members reach this one. */
    public String peerUrl(int member) {
        return setup(member).peerUrl();
    }

    /** The value of {@code --initial-cluster} that names all members at their present addresses. */
    public String initialCluster() {
        return ServerSetup.initialCluster(nodes.stream().map(Node::setup).toList());
    }

    public Path database(int member) {
        return MemberDamage.database(node(member).dataDir());
    }

    /** Whether a member has been started and not since terminated by this cluster. */
    public boolean runs(int member) {
        return node(member).runs();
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
        node(member).configure(setup(member).asMember(member, members, "existing"));
    }

    /** Assigns a new peer port to a stopped member. */
    public void move(int member) {
        node(member).configure(setup(member).withPeerPort(ServerSetup.freePort()));
    }

    /** Starts Binnacle inside this JVM in a stopped member's place. It has no log and cannot be killed. */
    public void embed(int member, List<String> flags) throws StartFailure {
        node(member).launch(setup -> EmbeddedServer.launch(setup.withFlags(flags)));
        node(member).requireReady(SETTLE_MAX);
    }

    /** A member's directory and ports. */
    public ServerSetup setup(int member) {
        return node(member).setup();
    }

    /** Waits for a member to exit on its own and returns its exit code. */
    public int awaitEnd(int member) {
        Integer exit = process(member).awaitExit(SETTLE_MAX);
        if (exit == null)
            throw new IllegalStateException(
                    "m" + member + " still runs" + node(member).log());
        kill(member);
        return exit;
    }

    /** Kills a member if it runs, and deletes its data. */
    public void wipe(int member) throws IOException {
        node(member).wipe();
    }

    /** Stops a member gracefully; a process gets SIGTERM. */
    public void stop(int member) {
        int exit = node(member).stop();
        if (exit != 0 && exit != 143) throw new IllegalStateException("member " + member + " ended with " + exit);
    }

    /** Kills a member with SIGKILL. */
    public void kill(int member) {
        node(member).kill();
    }

    /** Starts a member on its existing data with the given server, without waiting for it. */
    public void launch(int member, ServerCommand command) {
        node(member).launch(command);
    }

    /** Restarts a member on its existing data, and waits until it serves. The flags hold until it is ended. */
    public void start(int member, ServerCommand command, String... flags) throws StartFailure {
        node(member).launch(command, flags);
        node(member).requireReady(SETTLE_MAX);
    }

    /**
     * Starts all members, which must be stopped, and only then waits for them, since none serves until a majority is
     * running.
     */
    public void startAll(List<ServerCommand> commands) throws StartFailure {
        for (int i = 0; i < commands.size(); i++) launch(i, commands.get(i));
        for (int i = 0; i < commands.size(); i++) node(i).requireReady(SETTLE_MAX);
    }

    /** Waits until all running members report the same leader, and returns it. */
    public int awaitLeader() {
        return Waiting.answer(
                        "all members agree on a leader",
                        SETTLE_MAX,
                        Duration.ofMillis(150),
                        this::leader,
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Transfers leadership to a member, trying again if an election intervenes. */
    public void lead(int member) {
        long id = node(member).memberId();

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
        Set<Long> named = new HashSet<>();
        Optional<Integer> leader = Optional.empty();
        for (int member : running()) {
            StatusResponse status = node(member).status().orElse(null);
            if (status == null) return Optional.empty();
            named.add(status.getLeader());
            if (status.getLeader() == status.getHeader().getMemberId()) leader = Optional.of(member);
        }
        return leader.filter(_ -> named.size() == 1);
    }

    /** Waits until all running members have the same revision and hash. There must be no concurrent writes. */
    public void awaitEqualHashes() {
        Waiting.answer(
                "equal hashes on all members",
                SETTLE_MAX,
                Duration.ofMillis(25),
                this::hashes,
                all -> Set.copyOf(all).size() == 1 && !all.contains(""));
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
    private List<String> hashes() {
        return running().stream()
                .map(member ->
                        client(member).hashKv(0).found().map(Cluster::text).orElse(""))
                .toList();
    }

    private static String text(HashKVResponse hash) {
        return hash.getHeader().getRevision() + "/" + hash.getHash() + "/" + hash.getCompactRevision();
    }

    @Override
    public void close() {
        // Processes end first, or an embedded member would hand its leadership over to them.
        nodes.stream().sorted(Comparator.comparing(Node::isEmbedded)).forEach(Node::close);
    }
}
