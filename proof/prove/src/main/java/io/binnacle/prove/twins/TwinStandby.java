package io.binnacle.prove.twins;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.TcpRelay;
import io.binnacle.base.TcpRelay.Speed;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A standby that has a trouble of its own during each mishap, and its operator. Owned by the thread of its site.
 *
 * <ol>
 *   <li>Before the mishap, it is current, or returns from an outage over a slow line and needs the log or the database.
 *   <li>The trouble strikes at once or some seconds into the mishap, and lasts until the voters serve again.
 *   <li>It is thawed or reconnected, and meets the voters as they now are. They must go on serving.
 *   <li>It must follow them by itself, unless the manual says to add it anew.
 * </ol>
 */
final class TwinStandby implements AutoCloseable {
    /** The voters' peer URLs have this name, so that the standby alone can resolve it to {@link #LINE}. */
    static final String VOTERS_HOST = "localhost";
    /** The address of the relays that carry all connections to and from the standby. */
    private static final String LINE = "127.0.0.2";

    private static final String BINNACLE = Repository.launcher("binnacle");
    private static final int LEARNERS_MAX = 2;
    /** What etcd keeps of its log for those who lag. */
    private static final int ENTRIES_KEPT = 5_000;

    private static final int ENTRIES_PER_TRIM = 101;
    /** So many pieces take 40 s on the slow line, and are more than the kernel's buffers hold. */
    private static final int PIECES = 50;

    private static final String PIECE = "x".repeat(100_000);
    private static final int WRITERS = 200;
    /** A restore replaces the voters after about this long. */
    private static final int STRIKE_MILLIS_MAX = 6_000;
    /** Long enough for the standby to dial again and to repeat a request. */
    private static final int MEETING_SECONDS = 8;

    /** Allows for a start on a busy machine. No client waits for the standby. */
    private static final Duration START_MAX = Duration.ofMinutes(2);

    private enum Phase {
        CURRENT,
        CATCHING_UP,
        RECEIVING
    }

    private enum Trouble {
        SLOW,
        FROZEN,
        CUT_OFF,
        WIPED
    }

    private record Condition(Trouble trouble, Phase phase) {}

    /** How often each condition has come about, in all scripts of this process. */
    private static final Map<Condition, Integer> STRUCK = new ConcurrentHashMap<>();

    final Node host;
    private final ServerCommand far;
    private final TwinSite site;
    private final long seed;
    private final SplittableRandom random;
    /** What {@code add-standby} has printed; the member starts with it. */
    private final Path settings;

    private final List<TcpRelay> links = new ArrayList<>();
    private volatile Speed speed = Speed.FULL;
    private Condition condition = new Condition(Trouble.SLOW, Phase.CURRENT);
    private boolean strikeIsDue;
    private long strikeNanos;
    private boolean removed;

    TwinStandby(TwinSite site, ServerCommand server, Path directory, long seed) throws IOException {
        this.site = site;
        this.seed = seed;
        this.random = new SplittableRandom(seed).split();
        this.settings = directory.resolve("settings");
        Path names = Files.writeString(directory.resolve("hosts"), LINE + " " + VOTERS_HOST);
        this.far = server.withJvmOptions("-Djdk.net.hosts.file=" + names)
                .under("bash", "-c", "set -a; . \"$0\"; exec \"$@\"", settings.toString());
        this.host = site.machine("far", LINE);
        for (Node each :
                Stream.concat(site.machines().stream(), Stream.of(host)).toList()) {
            links.add(new TcpRelay(
                            new InetSocketAddress(LINE, each.setup().peerPort()),
                            each.setup().peerPort())
                    .atSpeed(() -> speed));
        }
    }

    /** etcd with a place for a learner beside the standby. */
    static ServerCommand voter(RealEtcd etcd) {
        return etcd.server().under("env", "ETCD_MAX_LEARNERS=" + LEARNERS_MAX);
    }

    static String tally() {
        StringJoiner all = new StringJoiner(", ", "standbys so far, while current/catching up/receiving: ", "");
        for (Trouble trouble : Trouble.values()) {
            StringJoiner counts = new StringJoiner("/", trouble + " ", "");
            for (Phase phase : Phase.values()) counts.add("" + STRUCK.getOrDefault(new Condition(trouble, phase), 0));
            all.add(counts.toString());
        }
        return all.toString();
    }

    /** Adds it with an empty directory, and waits until it has a new write. */
    void join() throws IOException, TwinSite.Failed {
        host.wipe();
        Files.writeString(
                settings,
                site.run(
                        BINNACLE,
                        voter(),
                        "member",
                        "add-standby",
                        host.name(),
                        "--peer-urls=" + host.peerUrl(),
                        "--max-learners=" + LEARNERS_MAX));
        removed = false;
        host.expectCluster(voter().expectedCluster());
        TwinSite.start(host, far);
        awaitCurrent();
    }

    private Node voter() {
        return site.hosts.getFirst();
    }

    private void awaitCurrent() throws TwinSite.Failed {
        long revision = voter().client().awaitPut("mark", "v").getHeader().getRevision();
        RangeRequest local = Kv.get("mark").setSerializable(true).build();
        await("the standby follows", () -> {
            host.client().reconnect();
            return host.client().range(local) instanceof CallResult.Done<RangeResponse>(var read)
                    && read.getHeader().getRevision() >= revision;
        });
    }

    private void await(String claim, BooleanSupplier holds) throws TwinSite.Failed {
        site.observe(claim, site.within(START_MAX, holds));
    }

    void beginTrouble() throws TwinSite.Failed {
        condition = new Condition(drawn(Trouble.values()), drawn(Phase.values()));
        long delayMillis = Math.max(0, random.nextInt(-STRIKE_MILLIS_MAX, STRIKE_MILLIS_MAX));
        System.out.printf("seed %d: the standby will be %s while %s%n", seed, condition.trouble, condition.phase);
        if (condition.phase != Phase.CURRENT) returnFromOutage();
        strikeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        strikeIsDue = true;
        supervise();
    }

    private <T> T drawn(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void returnFromOutage() throws TwinSite.Failed {
        host.kill();
        Node leader = site.leader(site.hosts);
        if (condition.phase == Phase.CATCHING_UP) {
            for (int piece = 0; piece < PIECES; piece++) lengthenLog(leader, PIECE);
        } else {
            for (long piece = leader.awaitStatus().getDbSizeInUse() / PIECE.length(); piece < PIECES; piece++) {
                String key = "ballast" + piece;
                EtcdClient.await("a put", () -> leader.client().put(key, PIECE));
            }
            trimLog(leader);
        }
        speed = Speed.SLOW;
        TwinSite.start(host, far);
        String sign = condition.phase == Phase.RECEIVING ? "receiving database snapshot" : "established TCP streaming";
        await("the standby is " + condition.phase, () -> host.process().log().contains(sign));
    }

    /** The leader keeps its whole log until 30 s after it last sent its database. */
    private void trimLog(Node leader) throws TwinSite.Failed {
        try (ExecutorService writers =
                Executors.newFixedThreadPool(WRITERS, Thread.ofVirtual().factory())) {
            for (int entry = 0; entry < ENTRIES_KEPT; entry++) writers.execute(() -> lengthenLog(leader, "x"));
        }
        LongSupplier skips = () -> leader.process().log().count("skip compaction");
        await("the leader trims its log", () -> {
            long before = skips.getAsLong();
            for (int entry = 0; entry < 2 * ENTRIES_PER_TRIM; entry++) lengthenLog(leader, "x");
            return skips.getAsLong() == before;
        });
    }

    /** Deleting an absent key takes room in the log, and none of the quota. */
    private static void lengthenLog(Node leader, String absentKey) {
        EtcdClient.await("a deletion", () -> leader.client().call(Kv.delete(absentKey)));
    }

    /**
     * An etcd that joins by a database refuses its own publication until it has applied a further entry, also
     * without a standby. Only this site's log is long enough for that, so it supplies the entry.
     */
    private void unstickJoiners() {
        if (site.machines().stream().anyMatch(each -> each.log().endsWith("too many requests\"}"))) {
            for (Node each : site.hosts) each.client().call(Kv.delete("x"));
        }
    }

    /** An etcd that joins waits 10 s for a frozen standby's member list, and 7 s for its version. */
    Duration joinDelay() {
        return condition.trouble == Trouble.FROZEN ? Duration.ofSeconds(17) : Duration.ZERO;
    }

    /** Restarts the member if it has ended, and lets the trouble strike when it is due. */
    void supervise() {
        host.supervise();
        unstickJoiners();
        if (!strikeIsDue || System.nanoTime() - strikeNanos < 0) return;
        strikeIsDue = false;
        STRUCK.merge(condition, 1, Integer::sum);
        switch (condition.trouble) {
            case SLOW -> speed = Speed.SLOW;
            case FROZEN -> signal("-STOP");
            case CUT_OFF -> speed = Speed.CUT;
            case WIPED -> restartWiped();
        }
    }

    /** The member may have ended by itself, as one does that was removed. */
    private void signal(String name) {
        ToolRun.of("kill", name, Long.toString(host.process().pid()));
    }

    private void restartWiped() {
        try {
            host.wipe();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        TwinSite.start(host, far);
    }

    /**
     * While etcd's leader sends its database, it reuses no page and cannot defragment. So the operator asks for the
     * status before filling the store and before defragmenting it, and removes the standby if that is the advice.
     */
    void heedStatus() throws TwinSite.Failed {
        if (ToolRun.of(BINNACLE, "status", "--endpoints=" + voter().address())
                .stdout()
                .contains("remove-standby")) {
            remove();
        }
    }

    private void remove() throws TwinSite.Failed {
        site.run(BINNACLE, voter(), "member", "remove-standby", host.name());
        removed = true;
    }

    /** Ends the trouble. {@code leftBehind} says whether the voters may lack entries that the standby has. */
    void endTrouble(boolean leftBehind) throws IOException, TwinSite.Failed {
        strikeIsDue = false;
        speed = Speed.FULL;
        if (condition.trouble == Trouble.FROZEN) signal("-CONT");
        site.write(voter(), MEETING_SECONDS);
        site.observe("the standby has met the voters", site.hosts);
        if (leftBehind || removed || condition.trouble == Trouble.WIPED) {
            var members = EtcdClient.await("the members", voter().client()::members);
            if (members.getMembersList().stream().anyMatch(host::is)) remove();
            join();
        } else {
            awaitCurrent();
        }
        site.observe("the standby follows the voters", site.hosts);
    }

    @Override
    public void close() throws IOException {
        host.close();
        for (TcpRelay link : links) link.close();
    }
}
