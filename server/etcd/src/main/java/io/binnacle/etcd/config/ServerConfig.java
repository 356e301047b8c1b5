package io.binnacle.etcd.config;

import io.binnacle.base.command.GoDuration;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.FeatureGates;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.LogSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validated configuration of one member. Fields are named after etcd's flags, and durations carry their unit in the
 * name.
 *
 * @param walDirText as given, empty for the default location
 * @param snapshotCount as given, 0 for the default
 * @param snapshotCatchupEntries as given, 0 for the default
 * @param initialCluster names and peer URLs as given; empty if discovery is used
 * @param corruptCheckNanos interval between hash checks of all keys, 0 to disable
 * @param compactHashCheckNanos interval between compaction hash checks
 * @param downgradeCheckNanos as given; 0 or less to disable
 * @param watchProgressNanos as given, 0 for the default
 * @param quotaBackendBytes as given: 0 for the default of 2 GiB, negative for no limit
 * @param raftReadNanos idle timeout of a peer stream, at least 5 s
 * @param raftWriteNanos timeout of a write to a peer, at least 5 s
 * @param bootstrapDefragMegabytes minimum reclaimable space for defragmenting at startup; 0 to disable
 * @param defaultHost the host advertised instead of localhost, if any
 */
public record ServerConfig(
        String name,
        Path dataDir,
        boolean dataDirDefaulted,
        Path walDir,
        String walDirText,
        long snapshotCount,
        long snapshotCatchupEntries,
        int maxSnapshots,
        int maxWals,
        long heartbeatMillis,
        long electionMillis,
        boolean initialElectionTickAdvance,
        boolean preVote,
        List<String> listenPeerUrls,
        List<String> listenClientUrls,
        List<String> listenMetricsUrls,
        List<String> advertisePeerUrls,
        List<String> advertiseClientUrls,
        String initialCluster,
        String initialClusterState,
        String initialClusterToken,
        long quotaBackendBytes,
        long backendBatchIntervalNanos,
        int maxTxnOps,
        int maxRequestBytes,
        long maxConcurrentStreams,
        long keepaliveMinTimeNanos,
        long keepaliveIntervalNanos,
        long keepaliveTimeoutNanos,
        int compactionBatchLimit,
        long compactionSleepNanos,
        long watchProgressNanos,
        long downgradeCheckNanos,
        boolean strictReconfigCheck,
        int learnersMax,
        boolean forceNewCluster,
        FeatureGates gates,
        long corruptCheckNanos,
        long compactHashCheckNanos,
        OperationSettings ops,
        LogSettings log,
        boolean extensiveMetrics,
        AuthSettings auth,
        TlsFlags clientTls,
        TlsFlags peerTls,
        HttpFlags http,
        DiscoveryFlags discovery,
        long raftReadNanos,
        long raftWriteNanos,
        boolean socketReusePort,
        boolean socketReuseAddress,
        boolean memoryMlock,
        boolean unsafeNoFsync,
        long backendBatchLimit,
        long bootstrapDefragMegabytes,
        DefaultHost defaultHost) {

    private static final Logger LOG = LoggerFactory.getLogger(ServerConfig.class);
    private static final long RAFT_TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);
    private static final long SNAPSHOT_COUNT_DEFAULT = 10_000;
    private static final long CATCHUP_ENTRIES_DEFAULT = 5_000;
    private static final String PEER_URL = "http://localhost:2380";
    private static final String CLIENT_URL = "http://localhost:2379";
    private static final String NAME = "default";

    /** The initial cluster when neither it nor a name is configured. */
    static final String INITIAL_CLUSTER_DEFAULT = NAME + "=" + PEER_URL;

    public static final long QUOTA_DEFAULT_BYTES = 2L << 30;

    /** The election timeout, in heartbeat ticks. */
    public int electionTicks() {
        return (int) (electionMillis / heartbeatMillis);
    }

    /** The request timeout: 5 s plus two election timeouts. */
    public long requestTimeoutNanos() {
        return TimeUnit.SECONDS.toNanos(5) + 2 * TimeUnit.MILLISECONDS.toNanos(electionMillis);
    }

    /** The effective quota; negative for no limit. */
    public long quotaBytes() {
        return quotaBackendBytes == 0 ? QUOTA_DEFAULT_BYTES : quotaBackendBytes;
    }

    /** Interval between progress notifications for watchers that request them. */
    public long progressNanos() {
        return Math.max(TimeUnit.MILLISECONDS.toNanos(100), positive(watchProgressNanos, TimeUnit.MINUTES.toNanos(10)));
    }

    /** Number of log entries between snapshots. */
    public long snapshotEntries() {
        return positive(snapshotCount, SNAPSHOT_COUNT_DEFAULT);
    }

    /** Number of entries kept before a snapshot for lagging members. */
    public long catchupEntries() {
        return positive(snapshotCatchupEntries, CATCHUP_ENTRIES_DEFAULT);
    }

    /**
     * Builds the configuration from flags or a file, with the same validation order and warnings as etcd.
     *
     * @throws ConfigError for the first error, with etcd's message
     */
    public static ServerConfig of(Flags flags) throws ConfigError {
        LogSettings log = LogFlags.settings(flags);
        String name = flags.text("name", NAME);
        List<String> listenPeer = flags.list("listen-peer-urls", List.of(PEER_URL));
        List<String> listenClient = flags.list("listen-client-urls", List.of(CLIENT_URL));
        List<String> listenMetrics = flags.list("listen-metrics-urls", List.of());
        HttpFlags http = HttpFlags.of(flags, log);
        checkBindable(listenPeer);
        checkBindable(listenClient);
        checkBindable(http.listenUrls());
        warnOfOnePort(http);
        checkBindable(listenMetrics);
        List<String> advertisePeer = flags.list("initial-advertise-peer-urls", List.of(PEER_URL));
        // Listen URLs without advertise URLs are an error on the command line, but not in a file.
        boolean clientGiven =
                !flags.ofFile() && flags.isSet("listen-client-urls") && !flags.isSet("advertise-client-urls");
        List<String> advertiseClient =
                flags.list("advertise-client-urls", clientGiven ? List.of() : List.of(CLIENT_URL));
        checkReachable(advertisePeer, advertiseClient);
        DiscoveryFlags discovery = DiscoveryFlags.of(flags);
        String cluster = cluster(flags, discovery);
        checkBootstrap(flags, cluster, discovery);
        long heartbeat = flags.number("heartbeat-interval", 100);
        long election = flags.number("election-timeout", 1000);
        checkTimes(heartbeat, election);
        if (advertiseClient.isEmpty()) throw ConfigError.noClientUrls();
        OperationSettings ops = OperationSettings.of(flags);
        FeatureGates gates = gatesOf(flags);
        long hashCheck = flags.number("compact-hash-check-time", TimeUnit.MINUTES.toNanos(1));
        if (hashCheck <= 0) {
            throw new ConfigError("--compact-hash-check-time must be >0 (set to " + GoDuration.format(hashCheck) + ")");
        }
        warnOfName(name);
        TlsFlags clientTls = TlsFlags.client(flags);
        long corruptCheck = flags.number("corrupt-check-time", 0);
        if (corruptCheck < 0) { // etcd panics on this once it starts serving
            throw new ConfigError(
                    "--corrupt-check-time must not be negative (set to " + GoDuration.format(corruptCheck) + ")");
        }
        boolean noDataDir = flags.text("data-dir", "").isEmpty();
        Path dataDir = Path.of(noDataDir ? name + ".etcd" : flags.text("data-dir", ""))
                .toAbsolutePath()
                .normalize();
        String walDir = flags.text("wal-dir", "");
        DefaultHost host = DefaultHost.of(listenPeer, listenClient, advertisePeer, advertiseClient);
        boolean nameAlone = !name.equals(NAME) && cluster.equals(INITIAL_CLUSTER_DEFAULT);
        return new ServerConfig(
                name,
                dataDir,
                noDataDir,
                walDir.isEmpty()
                        ? dataDir.resolve("member/wal")
                        : Path.of(walDir).toAbsolutePath().normalize(),
                walDir,
                flags.number("snapshot-count", SNAPSHOT_COUNT_DEFAULT),
                flags.number("snapshot-catchup-entries", CATCHUP_ENTRIES_DEFAULT),
                small(flags.number("max-snapshots", 5)),
                small(flags.number("max-wals", 5)),
                heartbeat,
                election,
                flags.bool("initial-election-tick-advance", true),
                flags.bool("pre-vote", true),
                listenPeer,
                listenClient,
                listenMetrics,
                host.peerUrls(),
                host.clientUrls(),
                nameAlone ? InitialCluster.ofName(name, host.peerUrls()) : cluster,
                flags.text("initial-cluster-state", "new"),
                flags.text("initial-cluster-token", "etcd-cluster"),
                flags.number("quota-backend-bytes", 0),
                positive(flags.number("backend-batch-interval", 0), TimeUnit.MILLISECONDS.toNanos(100)),
                small(flags.number("max-txn-ops", 128)),
                small(flags.number("max-request-bytes", 1_572_864)),
                flags.number("max-concurrent-streams", 4_294_967_295L),
                flags.number("grpc-keepalive-min-time", TimeUnit.SECONDS.toNanos(5)),
                flags.number("grpc-keepalive-interval", TimeUnit.HOURS.toNanos(2)),
                flags.number("grpc-keepalive-timeout", TimeUnit.SECONDS.toNanos(20)),
                small(positive(flags.number("compaction-batch-limit", 0), 1_000)),
                positive(flags.number("compaction-sleep-interval", 0), TimeUnit.MILLISECONDS.toNanos(10)),
                flags.number("watch-progress-notify-interval", 0),
                flags.number("downgrade-check-time", TimeUnit.SECONDS.toNanos(5)),
                flags.bool("strict-reconfig-check", true),
                small(flags.number("max-learners", 1)),
                flags.bool("force-new-cluster", false),
                gates,
                corruptCheck,
                hashCheck,
                ops,
                log,
                flags.text("metrics", "basic").equals("extensive"),
                AuthSettings.of(flags),
                clientTls,
                TlsFlags.peer(flags),
                http,
                discovery,
                Math.max(RAFT_TIMEOUT_NANOS_MIN, flags.number("raft-read-timeout", RAFT_TIMEOUT_NANOS_MIN)),
                Math.max(RAFT_TIMEOUT_NANOS_MIN, flags.number("raft-write-timeout", RAFT_TIMEOUT_NANOS_MIN)),
                flags.bool("socket-reuse-port", false),
                flags.bool("socket-reuse-address", false),
                flags.bool("memory-mlock", false),
                flags.bool("unsafe-no-fsync", false),
                flags.number("backend-batch-limit", 0),
                flags.number("bootstrap-defrag-threshold-megabytes", 0),
                host);
    }

    /** etcd checks the configuration once more when the server starts, and so warns twice. */
    public void warnAgain() {
        warnOfOnePort(http);
        warnOfCheckpoints(gates);
        warnOfName(name);
    }

    private static void warnOfOnePort(HttpFlags http) {
        if (http.listenUrls().isEmpty()) {
            LOG.warn("Running http and grpc server on single port. This is not recommended for production.");
        }
    }

    private static void warnOfCheckpoints(FeatureGates gates) {
        if (gates.isOn("LeaseCheckpoint") && !gates.isOn("LeaseCheckpointPersist")) {
            LOG.warn("Detected that checkpointing is enabled without persistence. "
                    + "Consider enabling feature gate LeaseCheckpointPersist");
        }
    }

    private static void warnOfName(String name) {
        if (!name.equals(NAME)) return;
        LOG.atWarn()
                .addKeyValue("name", name)
                .log("it isn't recommended to use default name, please set a value for --name. "
                        + "Note that etcd might run into issue when multiple members have the same default name");
    }

    /** The configured initial cluster; empty if discovery is enabled and the setting was left at its default. */
    private static String cluster(Flags flags, DiscoveryFlags discovery) {
        String cluster = flags.text("initial-cluster", INITIAL_CLUSTER_DEFAULT);
        boolean discovers = discovery.byRecords() || discovery.byService();
        if (flags.ofFile()) return discovers && cluster.equals(INITIAL_CLUSTER_DEFAULT) ? "" : cluster;
        return (discovers || !discovery.srvName().isEmpty()) && !flags.isSet("initial-cluster") ? "" : cluster;
    }

    private static void checkBootstrap(Flags flags, String cluster, DiscoveryFlags discovery) throws ConfigError {
        String state = flags.text("initial-cluster-state", "new");
        if (!state.equals("new") && !state.equals("existing")) {
            throw new ConfigError("unexpected clusterState \"" + state + "\"");
        }
        int ways = (cluster.isEmpty() ? 0 : 1) + (discovery.byRecords() ? 1 : 0) + (discovery.byService() ? 1 : 0);
        if (ways > 1) {
            throw new ConfigError("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\", "
                    + "\"discovery-endpoints\" or \"discovery-srv\"");
        }
        discovery.check();
    }

    private static void checkTimes(long heartbeat, long election) throws ConfigError {
        if (heartbeat == 0) throw new ConfigError("--heartbeat-interval must be >0 (set to 0ms)");
        if (election == 0) throw new ConfigError("--election-timeout must be >0 (set to 0ms)");
        if (election / 5 < heartbeat) {
            throw new ConfigError("--election-timeout[" + election + "ms] should be at least as 5 times as "
                    + "--heartbeat-interval[" + heartbeat + "ms]");
        }
        if (election > 50_000) {
            throw new ConfigError(
                    "--election-timeout[" + election + "ms] is too long, and should be set less than 50000ms");
        }
    }

    private static FeatureGates gatesOf(Flags flags) throws ConfigError {
        FeatureGates gates = FeatureGates.of(flags.text("feature-gates", ""));
        warnOfCheckpoints(gates);
        if (gates.isOn("LeaseCheckpointPersist") && !gates.isOn("LeaseCheckpoint")) {
            throw new ConfigError(
                    "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
        }
        return gates;
    }

    private static void checkBindable(List<String> urls) throws ConfigError {
        for (String url : urls) {
            MemberUrl read = MemberUrl.again(url);
            if (!read.socketFile() && !read.hasAddress() && !read.host().equals("localhost")) {
                throw new ConfigError("expected IP in URL for binding (" + url + ")");
            }
        }
    }

    private static void checkReachable(List<String> peers, List<String> clients) throws ConfigError {
        for (String url : peers) {
            if (hasNoHost(url)) {
                throw new ConfigError("--initial-advertise-peer-urls \"" + String.join(",", peers)
                        + "\" must be \"host:port\" (unexpected empty host (" + url + "))");
            }
        }
        for (String url : clients) {
            if (hasNoHost(url)) {
                throw new ConfigError("--advertise-client-urls \"" + String.join(",", clients)
                        + "\" must be in the format \"host:port\", \"unix:/path/to/socket\" or"
                        + " \"unixs:/path/to/socket\" (unexpected empty host (" + url + "))");
            }
        }
    }

    private static boolean hasNoHost(String url) {
        MemberUrl read = MemberUrl.again(url);
        return !read.socketFile() && read.host().isEmpty();
    }

    private static long positive(long value, long otherwise) {
        return value > 0 ? value : otherwise;
    }

    private static int small(long value) {
        return (int) Math.min(value, Integer.MAX_VALUE);
    }
}
