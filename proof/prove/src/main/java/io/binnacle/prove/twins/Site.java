package io.binnacle.prove.twins;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.Answer;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Three hosts that run one kind of server, their operator, and a client that knows what it wrote. Not thread-safe. */
final class Site implements AutoCloseable {
    static final String PREFIX = "/app/";

    private static final Duration SERVE_MAX = Duration.ofSeconds(40);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(100);
    /** Two rounds of an election. */
    private static final Duration SLACK = Duration.ofSeconds(4);
    /** Also the start of three JVMs, beside other scripts. */
    private static final Duration SLACK_AFTER_START = Duration.ofSeconds(20);

    /** The site has failed, so the rest of the script would mean nothing. */
    static final class Failed extends Exception {
        private static final long serialVersionUID = 1;
    }

    final List<Host> hosts = new ArrayList<>();
    /** A fourth machine, which is no member. */
    final Host spare;

    final List<Observation> observations = new ArrayList<>();
    /** The acknowledged keys that must survive. A mishap takes out those that it destroys on purpose. */
    final Set<String> owed = new HashSet<>();

    String token = "etcd-cluster";
    private final Path directory;
    private final RealEtcd tools;
    private int writes;
    private long observedNanos = System.nanoTime();

    Site(ServerCommand server, RealEtcd tools, Path directory) throws IOException {
        this.directory = directory;
        this.tools = tools;
        for (String name : List.of("m1", "m2", "m3")) hosts.add(new Host(name, directory.resolve(name), server));
        this.spare = new Host("spare", directory.resolve("spare"), server);
    }

    /** Founds the cluster with its first hosts, and adds the others one by one. */
    void found(int founders) throws IOException, Failed {
        List<Host> first = hosts.subList(0, founders);
        for (Host host : first) {
            host.configure(first, token);
            host.start();
        }
        observe("founded", first);
        for (int size = founders + 1; size <= hosts.size(); size++) join(hosts.subList(0, size));
    }

    /** Adds the last of these hosts to the cluster of the others. */
    void join(List<Host> cluster) throws IOException, Failed {
        Host host = cluster.getLast();
        host.wipe();
        etcdctl(cluster.getFirst(), "member", "add", host.name, "--peer-urls=" + host.peerUrl());
        host.configure(cluster, token);
        host.start("--initial-cluster-state=existing");
        observe(host.name + " has joined", cluster);
    }

    /** Saves a snapshot, and returns the keys that it must hold. */
    Set<String> save(Host from) throws Failed {
        etcdctl(from, "get", PREFIX); // a snapshot is not linearizable
        etcdctl(from, "snapshot", "save", directory.resolve("saved").toString());
        return Set.copyOf(owed);
    }

    /** Restores that snapshot on a host, and starts it. */
    void restore(Host host) throws IOException {
        host.wipe();
        host.configure(hosts, token);
        List<String> line = new ArrayList<>(List.of(
                tools.utl(),
                "snapshot",
                "restore",
                directory.resolve("saved").toString(),
                "--data-dir=" + host.data()));
        line.addAll(host.identity());
        ToolRun.of(line).output();
        host.start();
    }

    /** Repeats a command until it succeeds, since a cluster refuses changes for a while after each. */
    void etcdctl(Host at, String... words) throws Failed {
        List<String> line =
                new ArrayList<>(List.of(tools.ctl(), "--endpoints=" + at.address(), "--command-timeout=20s"));
        line.addAll(List.of(words));
        await("etcdctl " + words[0], () -> {
            if (ToolRun.of(line).exit() == 0) return true;
            Waiting.pause(Duration.ofSeconds(1));
            return false;
        });
    }

    /** Waits for a leader among these hosts. */
    Host leader(List<Host> among) throws Failed {
        List<Host> found = new ArrayList<>();
        await(
                "somebody leads",
                () -> found.addAll(among.stream().filter(Host::leads).toList()));
        return found.getFirst();
    }

    List<Host> except(Host host) {
        return hosts.stream().filter(each -> each != host).toList();
    }

    /** Writes through a host for this long. */
    void write(Host through, int seconds) {
        during(seconds, () -> put(through));
    }

    /** Repeats a task for this long, while the supervisors work. */
    void during(int seconds, Runnable task) {
        within(Duration.ofSeconds(seconds), () -> {
            task.run();
            return false;
        });
    }

    private boolean within(Duration time, BooleanSupplier condition) {
        for (long end = System.nanoTime() + time.toNanos();
                System.nanoTime() - end < 0;
                Waiting.pause(BETWEEN_WRITES)) {
            hosts.forEach(Host::supervise);
            if (condition.getAsBoolean()) return true;
        }
        return false;
    }

    /** Writes a new key, and returns whether that was acknowledged. */
    boolean put(Host through) {
        String key = PREFIX + writes++;
        if (through.client.put(Kv.put(key, "v").build()) instanceof Answer.Done) return owed.add(key);
        through.client.reconnect();
        return false;
    }

    /** Records when these hosts take writes, and which of the owed keys they lack. */
    void observe(String point, List<Host> expected) throws Failed {
        long began = System.nanoTime();
        Set<String> lost = new HashSet<>();
        List<Host> waiting = new ArrayList<>(expected);
        within(SERVE_MAX, () -> waiting.removeIf(host -> put(host) && findLost(host, lost)) && waiting.isEmpty());
        boolean started = hosts.stream().anyMatch(host -> host.hasStartedSince(observedNanos));
        observedNanos = System.nanoTime();
        String failure = waiting.isEmpty()
                ? ""
                : waiting.getFirst().name + " does not serve\n"
                        + waiting.getFirst().log();
        record(new Observation(
                point,
                failure,
                lost.size(),
                Duration.ofNanos(observedNanos - began),
                started ? SLACK_AFTER_START : SLACK));
    }

    /** Records how long it takes for a claim to hold. */
    private void await(String claim, BooleanSupplier holds) throws Failed {
        long began = System.nanoTime();
        boolean held = within(SERVE_MAX, holds);
        record(new Observation(claim, held ? "" : "no", 0, Duration.ofNanos(System.nanoTime() - began), SLACK));
    }

    /** Records whether a claim holds. */
    void observe(String claim, boolean holds) throws Failed {
        record(new Observation(claim, holds ? "" : "no", 0, Duration.ZERO, SLACK));
    }

    private void record(Observation observation) throws Failed {
        observations.add(observation);
        if (!observation.isGood()) throw new Failed();
    }

    /** Returns false if the host does not answer. */
    private boolean findLost(Host host, Set<String> lost) {
        RangeRequest all = Kv.get(PREFIX)
                .setRangeEnd(Kv.bytes(PREFIX + "~"))
                .setKeysOnly(true)
                .build();
        if (!(host.client.range(all) instanceof Answer.Done<RangeResponse>(var read))) return false;
        Set<String> missing = new HashSet<>(owed);
        read.getKvsList().forEach(pair -> missing.remove(pair.getKey().toStringUtf8()));
        lost.addAll(missing);
        return true;
    }

    @Override
    public void close() {
        hosts.forEach(Host::close);
        spare.close();
    }
}
