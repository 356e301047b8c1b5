package io.binnacle.prove.cases;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.RunningServer;
import io.binnacle.prove.process.RunningServer.Launcher;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The servers that one case runs against, and the values of its variables. Not thread-safe. */
final class CaseBed implements AutoCloseable {
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final Duration START_MAX = Duration.ofMinutes(2); // generous, to allow for a busy machine
    private static final int PORT_TRIES_MAX = 100;

    private final Launcher servers;
    private final Path directory;
    private final List<ServerSetup> setups = new ArrayList<>();
    private final List<RunningServer> running = new ArrayList<>();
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
        setups.add(setup);
        RunningServer server = servers.launch(setup);
        running.add(server);
        server.requireReady(START_MAX);
    }

    private void cluster() throws StartFailure {
        int[] peers = new int[3];
        List<String> urls = List.of();
        for (int tries = 0; tries < PORT_TRIES_MAX; tries++) {
            for (int i = 0; i < 3; i++) peers[i] = ServerSetup.freePort();
            urls = java.util.Arrays.stream(peers)
                    .mapToObj(p -> "http://127.0.0.1:" + p)
                    .sorted((a, b) -> Long.compareUnsigned(idOf(a), idOf(b)))
                    .toList();
            if (clusterId(urls.stream().map(CaseBed::idOf).toList()) >>> 60 != 0
                    && urls.stream().allMatch(u -> idOf(u) >>> 60 != 0)) {
                break;
            }
        }
        String all = "m1=" + urls.get(0) + ",m2=" + urls.get(1) + ",m3=" + urls.get(2);
        for (int i = 0; i < 3; i++) {
            id("id" + (i + 1), idOf(urls.get(i)));
            ServerSetup setup = nextMember(urls.get(i), all, "new");
            setups.add(setup);
            running.add(servers.launch(setup));
        }
        id("cluster", clusterId(urls.stream().map(CaseBed::idOf).toList()));
        for (RunningServer server : running) server.requireReady(START_MAX);
        awaitVersion();
        Waiting.until("m1 leads", WAIT_MAX, this::firstLeads);
    }

    private boolean firstLeads() {
        long first = Long.parseUnsignedLong(variable("id1.dec"));
        boolean all = true;
        for (int i = 0; i < setups.size(); i++) {
            try (EtcdClient client = client(i)) {
                if (!(client.status() instanceof CallResult.Done<StatusResponse>(StatusResponse status))) return false;
                if (status.getLeader() == status.getHeader().getMemberId() && status.getLeader() != first) {
                    client.moveLeader(first);
                }
                all &= status.getLeader() == first;
            }
        }
        return all;
    }

    private void learner() throws StartFailure {
        String peer = freePeer();
        id("id1", idOf(peer));
        id("cluster", clusterId(List.of(idOf(peer))));
        launch(nextMember(peer, "m1=" + peer, "new"));
        awaitVersion();
        String second = "http://127.0.0.1:" + ServerSetup.freePort();
        long id = addLearner(second, idOf(peer));
        id("learner", id);
        id("id2", id);
        launch(nextMember(second, "m1=" + peer + ",m2=" + second, "existing"));
        Waiting.until(
                "the learner is published and caught up",
                WAIT_MAX,
                () -> members().stream().noneMatch(m -> m.getName().isEmpty()) && inStep());
    }

    private boolean inStep() {
        try (EtcdClient one = client(0);
                EtcdClient two = client(1)) {
            return one.status() instanceof CallResult.Done<StatusResponse>(StatusResponse a)
                    && two.status() instanceof CallResult.Done<StatusResponse>(StatusResponse b)
                    && a.getRaftIndex() == b.getRaftIndex();
        }
    }

    /** Picks a peer port whose derived ids have 16 digits and leave room for a learner with a higher id. */
    private static String freePeer() {
        for (int tries = 0; tries < PORT_TRIES_MAX; tries++) {
            String peer = "http://127.0.0.1:" + ServerSetup.freePort();
            long first = idOf(peer) >>> 60;
            if (first > 0 && first < 8 && clusterId(List.of(idOf(peer))) >>> 60 != 0) return peer;
        }
        throw new IllegalStateException("found no port that yields 16-digit ids with a small first digit");
    }

    private long addLearner(String url, long above) {
        for (int tries = 0; tries < 60; tries++) {
            long id = add(url);
            if (Long.compareUnsigned(id, above) > 0 && id >>> 60 != 0) return id;
            try (EtcdClient client = client(0)) {
                client.removeMember(id).orThrow();
            }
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

    private List<Member> members() {
        try (EtcdClient client = client(0)) {
            return client.call(
                            "/etcdserverpb.Cluster/MemberList",
                            MemberListRequest.newBuilder().setLinearizable(true).build(),
                            MemberListResponse.parser())
                    .orThrow()
                    .getMembersList();
        }
    }

    /** Sets up the next member of a cluster, and defines its addresses as variables. */
    private ServerSetup nextMember(String peer, String cluster, String state) {
        int number = setups.size() + 1;
        ServerSetup setup = ServerSetup.member(
                directory.resolve(number == 1 ? "data" : "data" + number),
                "m" + number,
                Integer.parseInt(peer.substring(peer.lastIndexOf(':') + 1)),
                List.of(
                        "--initial-cluster=" + cluster,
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
        try (EtcdClient client = client(0)) {
            client.awaitReads();
        }
        Waiting.until(
                "the cluster version is set", WAIT_MAX, () -> page("/version").contains("\"etcdcluster\":\"3.7"));
    }

    /** Waits until every member has stored its storage version. */
    void settled() {
        Waiting.until("storage versions", WAIT_MAX, () -> {
            for (int i = 0; i < setups.size(); i++) {
                try (EtcdClient client = client(i)) {
                    if (!(client.status() instanceof CallResult.Done<StatusResponse>(StatusResponse s))
                            || !s.getStorageVersion().equals("3.7.0")) {
                        return false;
                    }
                }
            }
            return true;
        });
        // the value is reported before it is committed, and a stop would lose it
        Waiting.pause(Duration.ofMillis(300));
    }

    /** A client for a member, without credentials. */
    EtcdClient client(int member) {
        return new EtcdClient(setups.get(member).clientAddress(), "");
    }

    /** A page of the first member. */
    String page(String path) {
        try {
            return Http1.get(setups.getFirst().clientPort(), path).text();
        } catch (IOException down) {
            return ""; // callers poll
        }
    }

    void stop() {
        running.forEach(RunningServer::stop);
    }

    void kill() {
        running.forEach(RunningServer::kill);
    }

    void restart() throws StartFailure {
        running.clear();
        for (ServerSetup setup : setups) {
            RunningServer server = servers.launch(setup);
            running.add(server);
            server.requireReady(START_MAX);
        }
    }

    void id(String name, long value) {
        variables.put(name, Long.toHexString(value));
        variables.put(name + ".dec", Long.toUnsignedString(value));
    }

    private String variable(String name) {
        String value = variables.get(name);
        if (value == null) throw new IllegalStateException("no variable " + name);
        return value;
    }

    /** Substitutes values for the variables in the text. */
    String filled(String text) {
        String result = text;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            result = result.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        return result;
    }

    private static long idOf(String peerUrl) {
        return sha1((peerUrl + "etcd-cluster").getBytes(StandardCharsets.UTF_8));
    }

    private static long clusterId(List<Long> members) {
        StringBuilder hex = new StringBuilder();
        members.stream()
                .sorted(Comparator.comparing(id -> id, Long::compareUnsigned))
                .forEach(id -> hex.append(HexFormat.of().toHexDigits(id)));
        return sha1(HexFormat.of().parseHex(hex));
    }

    private static long sha1(byte[] bytes) {
        try {
            return java.nio.ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no SHA-1", e);
        }
    }

    @Override
    public void close() {
        running.forEach(RunningServer::close);
    }
}
