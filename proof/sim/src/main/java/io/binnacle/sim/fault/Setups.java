package io.binnacle.sim.fault;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.base.MemberIds;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.config.Pod;
import io.binnacle.sim.world.Host;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Member configuration for a simulated cluster: as in production, but with snapshots and purges frequent enough to
 * occur in a run.
 */
public final class Setups {

    /** etcd's default settings. */
    public static final MemberSetup.Apply APPLY = new MemberSetup.Apply(100_000_000L, false, 300_000_000_000L);

    /** The vote checks assume at least this timeout. */
    private static final int ELECTION_MILLIS_MIN = 1000;

    private final MemberSetup.Timing timing;
    private final MemberSetup.Log log;
    private final int compactionBatch;
    private final long compactionPauseNanos;
    private long quotaBytes = -1;
    private final Map<Host, Flags> flags = new HashMap<>();
    private Map<String, List<String>> founders = Map.of();
    private String token = "sim";

    /** What the later starts of one host are told. */
    public static final class Flags {
        String name;
        String address;
        Map<String, List<String>> cluster = Map.of();
        String token = "";
        boolean existing;
        boolean forced;
        boolean standby;

        @Nullable
        Pod pod;

        private Flags(int number) {
            name = "m" + number;
            address = peerUrl(number);
        }

        /** Makes the host a pod of a StatefulSet. */
        public void pod(Pod made) {
            pod = made;
            name = "etcd-" + made.ordinal();
            address = made.peerUrl();
            token = "etcd-cluster";
        }
    }

    /** Draws the settings that all members share. */
    public Setups(SplittableRandom random, boolean lean) {
        long fewEntries = lean ? random.nextLong(2, 4L << random.nextInt(4)) : random.nextLong(30, 230);
        long snapshotCount = random.nextInt(lean ? 4 : 3) == 0 ? 10_000 : fewEntries;
        // With many, a member whose log has diverged is repaired by entries, and not by a snapshot.
        long catchupEntries = lean ? random.nextLong(1, random.nextInt(3) == 0 ? 200 : 6) : random.nextLong(5, 45);
        this.compactionBatch = lean ? 1 << random.nextInt(7) : 50;
        this.compactionPauseNanos = lean ? 1_000_000L << random.nextInt(6) : 1_000_000;
        boolean preVote = !lean || random.nextInt(5) > 0;
        long logBytesMax = random.nextBoolean() ? 256L << 20 : 4L << (lean ? 4 + random.nextInt(7) : 10);
        this.log = new MemberSetup.Log(Host.LOG, snapshotCount, 2, catchupEntries, 2, logBytesMax);
        int tickMillis = lean ? 200 : 50 * (1 + random.nextInt(4)); // heartbeats are most of what a lean seed costs
        long tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        int electionTicks =
                (ELECTION_MILLIS_MIN + random.nextInt(ELECTION_MILLIS_MIN / 2) + tickMillis - 1) / tickMillis;
        long timeoutNanos = TimeUnit.SECONDS.toNanos(5) + 2 * tickNanos * electionTicks;
        this.timing = new MemberSetup.Timing(tickNanos, true, electionTicks, preVote, timeoutNanos);
    }

    /** Sets the database quota. By default there is none. */
    public void quotaBytes(long limit) {
        quotaBytes = limit;
    }

    /** The election timeout. */
    public long electionNanos() {
        return timing.electionNanos();
    }

    /** How many times as long an election may take. Without pre-vote, a member that cannot win disturbs the others. */
    public int electionFactor() {
        return timing.preVote() ? 1 : 5;
    }

    /** The first peer URL of the host with this number. */
    public static String peerUrl(int number) {
        return "http://10.0.0." + number + ":2380";
    }

    /** A host's flags, for the caller to read or change. */
    public Flags flags(Host host) {
        return flags.computeIfAbsent(host, _ -> new Flags(host.number()));
    }

    /** Decides who founds the next cluster, and whether that keeps the token of the last. */
    void found(List<Host> hosts, boolean keepsToken) {
        founders = naming(hosts);
        if (!keepsToken) token += "+";
    }

    boolean hasSoleFounder() {
        return founders.size() == 1;
    }

    /** The value of {@code --initial-cluster} for these hosts. */
    Map<String, List<String>> naming(List<Host> hosts) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (Host host : hosts) cluster.put(flags(host).name, List.of(flags(host).address));
        return cluster;
    }

    /** Makes a host's flags name a new or an existing cluster. */
    void name(Host host, Map<String, List<String>> cluster, boolean existing) {
        flags(host).cluster = cluster;
        flags(host).existing = existing;
        flags(host).token = token;
    }

    /** Makes a host's flags name these members, its own among them, as an existing cluster. */
    void join(Host host, List<Member> members) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (Member member : members) {
            boolean self = member.getPeerURLsList().contains(flags(host).address);
            String name = member.getName().isEmpty() ? "unnamed-" + member.getID() : member.getName();
            cluster.put(self ? flags(host).name : name, List.copyOf(member.getPeerURLsList()));
        }
        name(host, cluster, true);
    }

    /**
     * Once none of the cluster's hosts has a founder's address, nothing tells its token from a new one, which asks for
     * a new cluster. The flags then leave the token out. One such address is enough, because no operator adds a member
     * at an old one.
     */
    void nameOnlyItself(Host host, List<Host> hosts) {
        name(host, naming(List.of(host)), false);
        if (Collections.disjoint(founders.values(), naming(hosts).values())) {
            flags(host).token = MemberIds.DEFAULT_TOKEN;
        }
    }

    MemberSetup of(Host host) {
        Flags its = flags(host);
        return new MemberSetup(
                new MemberSetup.Attributes(its.name, List.of("http://10.0.0." + host.number() + ":2379"), its.standby),
                new MemberSetup.Cluster(
                        List.of(its.address), its.cluster, its.token, its.existing, 1, its.forced, its.pod),
                timing,
                log,
                new MemberSetup.Storage(Host.DATA, quotaBytes, compactionBatch, compactionPauseNanos),
                APPLY,
                AutopilotSettings.DEFAULT);
    }
}
