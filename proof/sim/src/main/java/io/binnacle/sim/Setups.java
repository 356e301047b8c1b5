package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.base.MemberIds;
import io.binnacle.member.setup.MemberSetup;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Member configuration for a simulated cluster: as in production, but with snapshots and purges frequent enough to
 * occur in a run.
 */
final class Setups {

    private static final String TOKEN = "sim";
    private static final Path DATA = Path.of("/d/data");

    /** The vote checks assume at least this timeout. */
    private static final int ELECTION_MILLIS_MIN = 1000;

    private final int members;
    private final long snapshotCount;
    private final long catchupEntries;
    private final long logBytesMax;
    private final long tickNanos;
    private final int electionTicks;
    private final boolean preVote;
    private long quotaBytes = -1;
    private final Map<String, List<String>> founders = new TreeMap<>();
    /** The flags of the hosts that do not have the founders', by host number. */
    private final Map<Integer, Initial> others = new HashMap<>();
    /** The names and addresses that do not follow from the host's number. */
    private final Map<Integer, String> names = new HashMap<>();

    private final Map<Integer, String> addresses = new HashMap<>();
    private int moves;

    private record Initial(Map<String, List<String>> cluster, boolean existing, String token) {
        Initial(Map<String, List<String>> cluster, boolean existing) {
            this(cluster, existing, TOKEN);
        }
    }

    Setups(SplittableRandom random, int members, boolean lean) {
        this.members = members;
        long fewEntries = lean ? random.nextLong(2, 4L << random.nextInt(4)) : random.nextLong(30, 230);
        this.snapshotCount = random.nextInt(lean ? 6 : 3) == 0 ? 10_000 : fewEntries;
        this.catchupEntries = lean ? random.nextLong(1, 6) : random.nextLong(5, 45);
        this.preVote = !lean || random.nextInt(5) > 0;
        this.logBytesMax = random.nextBoolean() ? 256L << 20 : 4L << 10;
        int tickMillis = lean ? 200 : 50 * (1 + random.nextInt(4)); // heartbeats are most of what a lean seed costs
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        this.electionTicks =
                (ELECTION_MILLIS_MIN + random.nextInt(ELECTION_MILLIS_MIN / 2) + tickMillis - 1) / tickMillis;
        for (int number = 1; number <= members; number++) founders.put(name(number), List.of(peerUrl(number)));
    }

    int members() {
        return members;
    }

    /** Sets the database quota. By default there is none. */
    void quotaBytes(long limit) {
        quotaBytes = limit;
    }

    long electionNanos() {
        return tickNanos * electionTicks;
    }

    static String peerUrl(int number) {
        return "http://10.0.0." + number + ":2380";
    }

    /** A host's present peer URL. */
    String address(int number) {
        return addresses.getOrDefault(number, peerUrl(number));
    }

    void move(int number) {
        addresses.put(number, "http://10.0." + ++moves + "." + number + ":2380");
    }

    void inherit(int number, int from) {
        names.put(number, name(from));
    }

    /** Registers a joining member. The given member list includes the joiner itself. */
    void join(int number, List<Member> members) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (Member member : members) {
            boolean self = member.getPeerURLsList().contains(peerUrl(number));
            String name = member.getName().isEmpty() ? "unnamed-" + member.getID() : member.getName();
            cluster.put(self ? name(number) : name, List.copyOf(member.getPeerURLsList()));
        }
        others.put(number, new Initial(cluster, true));
    }

    /** Makes a host's flags name these hosts. */
    void flags(int number, List<Integer> named, boolean existing) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (int each : named) cluster.put(name(each), List.of(address(each)));
        others.put(number, new Initial(cluster, existing));
    }

    /**
     * Once none of the cluster's hosts has a founder's address, nothing tells its token from a new one, which asks for
     * a new cluster. The flags then leave the token out. One such address is enough, because no operator adds a member
     * at an old one.
     */
    void nameOnlyItself(int number, List<Integer> hosts) {
        boolean shown = hosts.stream().anyMatch(each -> founders.containsValue(List.of(address(each))));
        String token = shown ? TOKEN : MemberIds.DEFAULT_TOKEN;
        others.put(number, new Initial(Map.of(name(number), List.of(address(number))), false, token));
    }

    private String name(int number) {
        return names.getOrDefault(number, "m" + number);
    }

    MemberSetup of(int number) {
        Initial initial = others.getOrDefault(number, new Initial(founders, false));
        return new MemberSetup(
                new MemberSetup.Attributes(name(number), List.of("http://10.0.0." + number + ":2379")),
                new MemberSetup.Cluster(
                        List.of(address(number)), initial.cluster(), initial.token(), initial.existing(), 1, false),
                new MemberSetup.Timing(
                        tickNanos, true, electionTicks, preVote, TimeUnit.SECONDS.toNanos(5) + 2 * electionNanos()),
                new MemberSetup.Log(DATA.resolve("member/wal"), snapshotCount, 2, catchupEntries, 2, logBytesMax),
                new MemberSetup.Storage(DATA, quotaBytes, 50, 1_000_000));
    }
}
