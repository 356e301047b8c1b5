package io.binnacle.prove.twins;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.MemberIds;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Acknowledged;
import io.binnacle.prove.cluster.Membership;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.SlowSync;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three hosts that run one kind of server, their operator, and a client that knows what it wrote. Not thread-safe. */
final class TwinSite implements AutoCloseable {
    static final String PREFIX = "/app/";
    static final int QUOTA_BYTES = 16_000_000;

    private static final Duration SERVE_MAX = Duration.ofSeconds(40);
    private static final Duration CALL_MAX = Duration.ofSeconds(1);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(100);
    /** Two rounds of an election. */
    private static final Duration SLACK = Duration.ofSeconds(4);
    /** Allows for an election and for the start of three JVMs, while other scripts run. */
    private static final Duration SLACK_AFTER_START = Duration.ofSeconds(20);
    /** Both servers refuse membership changes until enough members have been connected for this long. */
    static final Duration HEALTH_INTERVAL = Duration.ofSeconds(5);

    /** The site has failed, so the rest of the script would mean nothing. */
    static final class Failed extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** A part of a script. */
    interface Steps {
        void run() throws IOException, Failed;
    }

    /** A part of a script that only a site with a standby plays. */
    interface StandbySteps {
        void run(TwinStandby standby) throws IOException, Failed;
    }

    final List<Node> hosts = new ArrayList<>();
    /** A fourth machine, which is no member. */
    final Node spare;

    final List<TwinObservation> observations = new ArrayList<>();
    Acknowledged writes = new Acknowledged(PREFIX);

    String token = "etcd-cluster";

    private final ServerCommand server;
    private final Path directory;
    private final RealEtcd tools;
    private @Nullable TwinStandby standby;

    private int puts;
    private long observedNanos = System.nanoTime();
    /** When the members that started last will have served for the health interval. */
    private long healthyNanos = observedNanos;

    TwinSite(ServerCommand server, String peerHost, RealEtcd tools, Path directory) throws IOException {
        this.server = server;
        this.directory = Files.createDirectories(directory);
        this.tools = tools;
        for (String name : List.of("m1", "m2", "m3")) hosts.add(machine(name, peerHost));
        this.spare = machine("spare", peerHost);
    }

    /** Its member listens on loopback, and tells its peers that it is at {@code peerHost}. */
    Node machine(String name, String peerHost) {
        ServerSetup plain =
                ServerSetup.recorded(directory.resolve(name), List.of()).withIdentity(List.of());
        List<String> advertised = List.of("--advertise-client-urls=http://" + plain.clientAddress());
        return new Node(name, peerHost, plain.plus(advertised), CALL_MAX);
    }

    /** Starts the site's server in place of the host's member. The flags hold until it is killed. */
    void start(Node host, String... flags) {
        start(host, server, flags);
    }

    static void start(Node host, ServerCommand server, String... flags) {
        ServerCommand slowed = SlowSync.of(host.dataDir()).wrap(server);
        host.launch(slowed.under("env", "ETCD_QUOTA_BACKEND_BYTES=" + QUOTA_BYTES), flags);
    }

    /** Gives a host the flags of a member of this cluster, and the id that its answers must then have. */
    private void configure(Node host, List<Node> cluster, long clusterId) {
        String members =
                cluster.stream().map(each -> each.name() + "=" + each.peerUrl()).collect(Collectors.joining(","));
        host.configure(host.setup()
                .withIdentity(List.of(
                        "--name=" + host.name(),
                        "--initial-advertise-peer-urls=" + host.peerUrl(),
                        "--initial-cluster-token=" + token,
                        "--initial-cluster=" + members)));
        host.expectCluster(clusterId);
    }

    /** The acknowledged keys that must survive. A mishap takes out those that it destroys on purpose. */
    Set<String> mustSurvive() {
        return writes.keys();
    }

    /** Provides a host for a standby, whose troubles the seed draws. */
    void provideStandby(ServerCommand server, long seed) throws IOException {
        standby = new TwinStandby(this, server, directory, seed);
    }

    /** Runs the steps if this site has a standby. Every site records the point, so that the lists stay aligned. */
    void withStandby(String claim, StandbySteps steps) throws IOException, Failed {
        asOnePoint(claim, () -> {
            if (standby != null) steps.run(standby);
        });
    }

    boolean hasStandby() {
        return standby != null;
    }

    boolean isStandby(Member member) {
        return standby != null && standby.host.is(member);
    }

    /** Founds the cluster with its first hosts, and adds the others one by one. */
    void found(int founders) throws IOException, Failed {
        List<Node> first = hosts.subList(0, founders);
        for (Node host : first) {
            configure(host, first, clusterOf(first, token));
            start(host);
        }
        observe("founded", first);
        for (int size = founders + 1; size <= hosts.size(); size++) join(hosts.subList(0, size));
    }

    /** The id of the cluster that these hosts found with this token. */
    static long clusterOf(List<Node> founders, String founding) {
        return MemberIds.cluster(founders.stream()
                .map(host -> MemberIds.member(List.of(host.peerUrl()), founding))
                .toList());
    }

    /** Adds the last of these hosts to the cluster of the others. */
    void join(List<Node> cluster) throws IOException, Failed {
        add(cluster, false);
        observe(
                cluster.getLast().name() + " has joined",
                cluster,
                standby == null ? Duration.ZERO : standby.joinDelay());
    }

    /** Adds the last of these hosts as a learner, and waits until it serves reads. */
    void joinAsLearner(List<Node> cluster) throws IOException, Failed {
        add(cluster, true);
        RangeRequest local = Kv.get(PREFIX).setSerializable(true).build();
        eventually("the learner serves", () -> {
            cluster.getLast().client().reconnect();
            return cluster.getLast().client().range(local) instanceof CallResult.Done;
        });
    }

    private void add(List<Node> cluster, boolean learner) throws IOException, Failed {
        Node host = cluster.getLast();
        host.wipe();
        String printed = etcdctl(
                cluster.getFirst(),
                "member",
                "add",
                host.name(),
                "--peer-urls=" + host.peerUrl(),
                "--learner=" + learner);
        configure(host, cluster, cluster.getFirst().expectedCluster());
        String members = Membership.initialCluster(printed); // a standby is among them
        start(host, "--initial-cluster-state=existing", "--initial-cluster=" + members);
    }

    /** Runs steps that may differ between the sites. They leave one observation: their failure, or else the claim. */
    void asOnePoint(String claim, Steps steps) throws IOException, Failed {
        int before = observations.size();
        try {
            steps.run();
            observe(claim, true);
        } finally {
            observations
                    .subList(before, Math.max(before, observations.size() - 1))
                    .clear();
        }
    }

    /** Saves a snapshot, and returns the keys that it must hold. */
    Set<String> save(Node from) throws Failed {
        etcdctl(from, "get", PREFIX); // a snapshot is not linearizable
        etcdctl(from, "snapshot", "save", directory.resolve("saved").toString());
        return Set.copyOf(mustSurvive());
    }

    /** Restores the snapshot from {@link #save} on a host, and starts its member. */
    void restore(Node host) throws IOException {
        host.wipe();
        configure(host, hosts, clusterOf(hosts, token));
        var restore = List.of(tools.utl(), "snapshot", "restore", directory + "/saved", "--data-dir=" + host.dataDir());
        ToolRun.of(restore, host.setup().identity().toArray(String[]::new)).output();
        start(host);
    }

    /**
     * Repeats a command until it succeeds, and returns its output. Refusals as "unhealthy cluster" are not timed before
     * {@link #healthyNanos}, since a slow join uses up the health interval and a fast one does not.
     */
    String run(String tool, Node at, String... words) throws Failed {
        List<String> line = new ArrayList<>(List.of(tool, "--endpoints=" + at.address(), "--command-timeout=20s"));
        line.addAll(List.of(words));
        at.status(); // a tool does not show which cluster has answered
        AtomicLong began = new AtomicLong(System.nanoTime());
        List<ToolRun> runs = new ArrayList<>();
        boolean done = within(SERVE_MAX, () -> {
            ToolRun run = ToolRun.of(line);
            runs.add(run);
            if (run.exit() == 0) return true;
            boolean tooEarly = run.stderr().contains("unhealthy cluster") && System.nanoTime() - healthyNanos < 0;
            Waiting.pause(Duration.ofSeconds(1));
            if (tooEarly) began.set(System.nanoTime());
            return false;
        });
        String claim = Path.of(tool).getFileName() + " " + words[0];
        // The tools print their error last, after the log of their client.
        String error = runs.getLast().stderr().strip().replaceFirst("(?s).*\\n", "");
        observeSince(began.get(), done ? claim : claim + " (" + error + ")", done);
        return runs.getLast().stdout();
    }

    String etcdctl(Node at, String... words) throws Failed {
        return run(tools.ctl(), at, words);
    }

    /** Waits for a leader among these hosts. */
    Node leader(List<Node> among) throws Failed {
        List<Node> found = new ArrayList<>();
        long began = System.nanoTime();
        BooleanSupplier led =
                () -> found.addAll(among.stream().filter(Node::leads).toList());
        observeSince(began, "somebody leads", within(SERVE_MAX, led));
        return found.getFirst();
    }

    /** The three hosts and the spare. */
    List<Node> machines() {
        return Stream.concat(hosts.stream(), Stream.of(spare)).toList();
    }

    List<Node> except(Node host) {
        return hosts.stream().filter(each -> each != host).toList();
    }

    /** Writes through a host for this long. */
    void write(Node through, int seconds) {
        during(seconds, () -> put(through));
    }

    /** Repeats a task for this long, while the supervisors work. */
    void during(int seconds, Runnable task) {
        within(Duration.ofSeconds(seconds), () -> {
            task.run();
            return false;
        });
    }

    /** Waits for a condition, while the supervisors work. Returns whether it has come true. */
    boolean within(Duration time, BooleanSupplier condition) {
        for (long end = System.nanoTime() + time.toNanos();
                System.nanoTime() - end < 0;
                Waiting.pause(BETWEEN_WRITES)) {
            hosts.forEach(Node::supervise);
            if (standby != null) standby.supervise();
            if (condition.getAsBoolean()) return true;
        }
        return false;
    }

    /** Writes a new key, and returns whether that was acknowledged. */
    boolean put(Node through) {
        String key = PREFIX + puts++;
        if (through.client().put(key, "v") instanceof CallResult.Done<PutResponse>(var done)) {
            writes.add(key, done);
            return true;
        }
        through.client().reconnect();
        return false;
    }

    /** Records how soon these hosts accept writes, and how many of the keys that must survive they lack. */
    void observe(String point, List<Node> expected) throws Failed {
        observe(point, expected, Duration.ZERO);
    }

    private void observe(String point, List<Node> expected, Duration allowance) throws Failed {
        long began = System.nanoTime();
        Set<String> lost = new HashSet<>();
        List<Node> waiting = new ArrayList<>(expected);
        within(SERVE_MAX, () -> waiting.removeIf(host -> put(host) && findLost(host, lost)) && waiting.isEmpty());
        boolean started = hosts.stream().anyMatch(host -> host.hasStartedSince(observedNanos));
        observedNanos = System.nanoTime();
        if (started) healthyNanos = observedNanos + HEALTH_INTERVAL.toNanos();
        String failure = waiting.isEmpty() ? "" : waiting.getFirst().name() + " does not serve";
        record(
                point,
                failure,
                lost.size(),
                Duration.ofNanos(observedNanos - began),
                allowance.plus(started ? SLACK_AFTER_START : SLACK));
    }

    /** Records whether a claim has come true, and how long that took. */
    private void observeSince(long began, String claim, boolean held) throws Failed {
        record(claim, held ? "" : "no", 0, Duration.ofNanos(System.nanoTime() - began), SLACK);
    }

    /** Records whether a claim comes true, where chance decides too much of how soon. */
    void eventually(String claim, BooleanSupplier holds) throws Failed {
        observe(claim, within(SERVE_MAX, holds));
    }

    /** Records whether a claim holds. */
    void observe(String claim, boolean holds) throws Failed {
        record(claim, holds ? "" : "no", 0, Duration.ZERO, SLACK);
    }

    private void record(String point, String failure, int lost, Duration took, Duration slack) throws Failed {
        List<Node> all = Stream.concat(
                        machines().stream(), Stream.ofNullable(standby).map(far -> far.host))
                .toList();
        String logs = all.stream().map(Node::log).collect(Collectors.joining());
        String stranger = all.stream()
                .map(Node::stranger)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        TwinObservation observation = new TwinObservation(point, failure, lost, stranger, took, slack, logs);
        observations.add(observation);
        if (!observation.isGood()) throw new Failed();
    }

    /** Returns false if the host does not answer. */
    private boolean findLost(Node host, Set<String> lost) {
        Optional<List<String>> found = writes.findLost(host.client()).found();
        found.ifPresent(lost::addAll);
        return found.isPresent();
    }

    @Override
    public void close() throws IOException {
        machines().forEach(Node::close);
        if (standby != null) standby.close();
    }
}
