package io.binnacle.prove.cases;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.MemberIds;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RunningServer.Launcher;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The servers that one case runs against, and the values of its variables. Not thread-safe. */
final class CaseBed implements AutoCloseable {
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final Duration START_MAX = Duration.ofMinutes(2); // generous, to allow for a busy machine
    private static final int PORT_TRIES_MAX = 100;

    private final Launcher servers;
    private final Path directory;
    private final Cluster cluster = new Cluster(List.of());
    private final Map<String, String> variables = new HashMap<>();

    CaseBed(Launcher servers, Path directory) {
        this.servers = servers;
        this.directory = directory;
        variables.put("dir", directory.toString());
        variables.put("dead", "127.0.0.1:" + ServerSetup.freePort());
    }

    /** Starts the servers that a case requires. */
    void start(List<String> kind) throws StartFailure {
        List<String> flags = new ArrayList<>(kind.subList(1, kind.size()));
        switch (kind.getFirst()) {
            case "none" -> {}
            case "single" -> single(flags, "http");
            case "tls" -> single(List.of("--auto-tls"), "https");
            case "learner" -> learner();
            case "cluster3" -> cluster();
            default -> throw new IllegalArgumentException("unknown server kind " + kind);
        }
    }

    private void single(List<String> flags, String scheme) throws StartFailure {
        ServerSetup recorded = ServerSetup.recorded(directory.resolve("data"), List.of());
        String url = scheme + "://" + recorded.clientAddress();
        List<String> all = new ArrayList<>(flags);
        if (flags.stream().noneMatch(f -> f.contains("heartbeat"))) {
            all.addAll(List.of("--heartbeat-interval=20", "--election-timeout=200"));
        }
        all.addAll(List.of("--listen-client-urls=" + url, "--advertise-client-urls=" + url));
        launch(recorded.withFlags(all));
        variables.put("ep", recorded.clientAddress());
        id("id1", 0x8e9e05c52164694dL);
        id("cluster", 0xcdf818194e3a8c32L);
        if (scheme.equals("http")) awaitVersion();
    }

    private void launch(ServerSetup setup) throws StartFailure {
        Node node = cluster.add(setup);
        node.launch(servers);
        node.requireReady(START_MAX);
    }

    /** The recordings have members in the order of their ids, and ids of 16 digits. */
    private void cluster() throws StartFailure {
        List<String> urls = Stream.generate(() -> Stream.generate(CaseBed::freePeer)
                        .limit(3)
                        .sorted(Comparator.comparing(CaseBed::idOf, Long::compareUnsigned))
                        .toList())
                .limit(PORT_TRIES_MAX)
                .filter(CaseBed::haveLongIds)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("found no ports that yield ids of 16 digits"));
        String all = "m1=" + urls.get(0) + ",m2=" + urls.get(1) + ",m3=" + urls.get(2);
        for (int i = 0; i < 3; i++) {
            id("id" + (i + 1), idOf(urls.get(i)));
            cluster.add(nextMember(urls.get(i), all, "new")).launch(servers);
        }
        id("cluster", clusterId(urls));
        for (Node node : cluster.nodes()) node.requireReady(START_MAX);
        awaitVersion();
        cluster.lead(0);
    }

    private void learner() throws StartFailure {
        String peer = Stream.generate(CaseBed::freePeer)
                .limit(PORT_TRIES_MAX)
                .filter(url -> haveLongIds(List.of(url)) && idOf(url) > 0) // which leaves room for a greater id
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("found no port that yields small ids of 16 digits"));
        id("id1", idOf(peer));
        id("cluster", clusterId(List.of(peer)));
        launch(nextMember(peer, "m1=" + peer, "new"));
        awaitVersion();
        String second = freePeer();
        long id = addLearner(second, idOf(peer));
        id("learner", id);
        id("id2", id);
        launch(nextMember(second, "m1=" + peer + ",m2=" + second, "existing"));
        Waiting.until("the learner is published and caught up", WAIT_MAX, this::learnerIsInStep);
    }

    private boolean learnerIsInStep() {
        Optional<Long> leaders = cluster.node(0).status().map(StatusResponse::getRaftIndex);
        return leaders.isPresent()
                && leaders.equals(cluster.node(1).status().map(StatusResponse::getRaftIndex))
                && cluster.node(0).members().stream()
                                .filter(member -> !member.getName().isEmpty())
                                .count()
                        == 2;
    }

    private static String freePeer() {
        return "http://127.0.0.1:" + ServerSetup.freePort();
    }

    private static boolean haveLongIds(List<String> peers) {
        return clusterId(peers) >>> 60 != 0 && peers.stream().allMatch(peer -> idOf(peer) >>> 60 != 0);
    }

    private long addLearner(String url, long above) {
        for (int tries = 0; tries < 60; tries++) {
            long id = add(url);
            if (Long.compareUnsigned(id, above) > 0 && id >>> 60 != 0) return id;
            cluster.client(0).removeMember(id).orThrow();
            Waiting.pause(Duration.ofMillis(1_050)); // the id depends on the current second
        }
        throw new IllegalStateException("no learner with a greater id");
    }

    /** Adds a learner without starting it. */
    long add(String url) {
        try (EtcdClient client = client(0)) {
            return client.addLearner(url).orThrow().getMember().getID();
        }
    }

    /** Sets up the next member of a cluster, and defines its addresses as variables. */
    private ServerSetup nextMember(String peer, String members, String state) {
        int number = cluster.size() + 1;
        ServerSetup setup = ServerSetup.member(
                directory.resolve(number == 1 ? "data" : "data" + number),
                "m" + number,
                Integer.parseInt(peer.substring(peer.lastIndexOf(':') + 1)),
                List.of(
                        "--initial-cluster=" + members,
                        "--initial-cluster-state=" + state,
                        "--heartbeat-interval=50",
                        "--election-timeout=500",
                        "--bcrypt-cost=4"));
        variables.putIfAbsent("ep", setup.clientAddress());
        variables.put("ep" + number, setup.clientAddress());
        variables.put("peer" + number, peer.substring("http://".length()));
        return setup;
    }

    private void awaitVersion() {
        cluster.client(0).awaitReads();
        Waiting.until(
                "the cluster version is set", WAIT_MAX, () -> page("/version").contains("\"etcdcluster\":\"3.7"));
    }

    /** Waits until every member has stored its storage version. */
    void settled() {
        for (Node node : cluster.nodes()) {
            Waiting.until(
                    "the storage version",
                    WAIT_MAX,
                    () -> node.status()
                            .filter(status -> status.getStorageVersion().equals("3.7.0"))
                            .isPresent());
        }
        // the value is reported before it is committed, and a stop would lose it
        Waiting.pause(Duration.ofMillis(300));
    }

    /** A client for a member, without credentials. */
    EtcdClient client(int member) {
        return new EtcdClient(cluster.address(member), "");
    }

    /** A page of the first member. */
    String page(String path) {
        try {
            return Http1.get(cluster.setup(0).clientPort(), path).text();
        } catch (IOException down) {
            return ""; // callers poll
        }
    }

    void stop() {
        cluster.nodes().stream().filter(Node::runs).forEach(Node::stop);
    }

    void kill() {
        cluster.nodes().forEach(Node::kill);
    }

    void restart() throws StartFailure {
        for (Node node : cluster.nodes()) {
            node.launch(servers);
            node.requireReady(START_MAX);
        }
    }

    void id(String name, long value) {
        variables.put(name, Long.toHexString(value));
        variables.put(name + ".dec", Long.toUnsignedString(value));
    }

    /** Substitutes values for the variables in the text. */
    String filled(String text) {
        String result = text;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            result = result.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        return result;
    }

    /** Puts the variables for their values, the longest values first. */
    String named(String text) {
        List<Map.Entry<String, String>> all = new ArrayList<>(new TreeMap<>(variables).entrySet());
        all.sort(Comparator.comparingInt(variable -> -variable.getValue().length()));
        String result = text;
        for (Map.Entry<String, String> variable : all) {
            result = result.replace(variable.getValue(), "${" + variable.getKey() + "}");
        }
        return result;
    }

    private static long idOf(String peerUrl) {
        return MemberIds.member(List.of(peerUrl), MemberIds.DEFAULT_TOKEN);
    }

    private static long clusterId(List<String> peers) {
        return MemberIds.cluster(peers.stream().map(CaseBed::idOf).toList());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
