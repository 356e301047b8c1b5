package io.binnacle.etcd;

import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.StoreDamage;
import io.binnacle.bolt.BoltException;
import io.binnacle.etcd.config.AuthTokenFlag;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.etcd.log.Logs;
import io.binnacle.etcd.metrics.MeteredDisk;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.UnexpectedErrors;
import io.binnacle.etcd.net.Addresses;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.LocalAddress;
import io.binnacle.etcd.net.PortTrial;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.etcd.tracing.Tracing;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.AgentThread;
import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.ThreadReadAhead;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.AutoCompactor;
import io.binnacle.member.cluster.CompactionPolicy;
import io.binnacle.member.cluster.HashMonitor;
import io.binnacle.member.cluster.InitialHashCheck;
import io.binnacle.member.cluster.LeaderCalls;
import io.binnacle.member.cluster.LeaderLeases;
import io.binnacle.member.cluster.LeadershipHandover;
import io.binnacle.member.cluster.MembershipLog;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.Reconfiguration;
import io.binnacle.member.cluster.VersionMonitor;
import io.binnacle.member.consensus.DataDirectory;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberClosed;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.consensus.MemberStart;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.consensus.StartError;
import io.binnacle.member.service.AuthService;
import io.binnacle.member.service.ClusterService;
import io.binnacle.member.service.ElectionService;
import io.binnacle.member.service.HealthService;
import io.binnacle.member.service.Identities;
import io.binnacle.member.service.KvService;
import io.binnacle.member.service.LeaseService;
import io.binnacle.member.service.LockService;
import io.binnacle.member.service.Logins;
import io.binnacle.member.service.MaintenanceService;
import io.binnacle.member.service.Passwords;
import io.binnacle.member.service.RefusalStatus;
import io.binnacle.member.service.Services;
import io.binnacle.member.service.TokenScheme;
import io.binnacle.member.service.WatchService;
import io.binnacle.raft.RaftLogger;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A member with its threads and listeners, run by {@code bin/etcd} or embedded. Started once and stopped once, from any
 * thread.
 */
public final class Server implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private static final String NO_PEER_CERTIFICATE =
            "cannot listen on TLS for %s: KeyFile and CertFile are not presented";
    /** Maximum size of the in-memory Raft log. */
    private static final long LOG_BYTES_MAX = 256L << 20;
    /** Each batch holds 1,000 keys. */
    private static final int READ_AHEAD_BATCHES = 4;

    /** Time allowed for an agent to finish its last duty cycle. */
    private static final long AGENT_END_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** Half the clock's range, so that deadline arithmetic cannot overflow. */
    private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

    private final ServerConfig config;
    private final Consumer<String> fatal;
    private final Clock clock = new SystemClock();
    private final MeteredDisk disk;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final List<AgentThread> threads = new ArrayList<>();
    private final List<RpcServer> listeners = new ArrayList<>();
    private final RpcLoops loops;
    private final LocalMember member;
    private final LeadershipHandover handover;
    private final ClientSide clients;
    private final ClientListeners peers;
    private final Metrics metrics;
    private final @Nullable Tracing tracing;
    private boolean running;

    private Server(ServerConfig config, List<String> commandLine, Consumer<String> fatal, Runnable afterRemoval)
            throws StartError, IOException, InterruptedException {
        this.config = config;
        this.fatal = fatal;
        this.disk = new MeteredDisk(
                config.unsafeNoFsync() ? SystemDisk.unsynced() : new SystemDisk(), clock, config.walDir());
        UnexpectedErrors unexpected = new UnexpectedErrors(clock);
        this.loops = RpcLoops.start(RpcLoops.defaultCount(), "client", thrown -> onLoop(thrown, unexpected));
        boolean done = false;
        try {
            SecureRandom secrets = new SecureRandom();
            Offload offload = new VirtualThreadOffload("offload", thrown -> failed(thrown, "off-loaded work"));
            TlsSide peerTls = peerTls(secrets, offload);
            TlsSide clientTls = clientTls(secrets, offload);
            PortTrial.run(config, loops);
            this.tracing = config.ops().tracing().start();
            LateWaker coreWaker = new LateWaker();
            LateWaker committerWaker = new LateWaker();
            boolean restarted = new DataDirectory(disk, config.dataDir(), config.walDir()).hasLog();
            Founders founders = restarted ? Founders.ofOld(config) : Founders.of(config);
            InetAddress from = LocalAddress.of(config);
            CompactionPolicy compaction = config.ops().autoCompaction();
            StartLine.log(config, restarted, founders, from == null ? "" : from.getHostAddress(), compaction);
            PeerSide peerSide = new PeerSide(config, peerTls, from, loops, clock, disk, offload);
            MemberWorld world = new MemberWorld(
                    disk,
                    clock,
                    new SplittableRandom(),
                    raftLogger(),
                    coreWaker,
                    backendConfig(committerWaker, coreWaker),
                    WalConfig.DEFAULT,
                    offload,
                    new ThreadReadAhead("restore", READ_AHEAD_BATCHES),
                    peerSide::open,
                    peerSide.remote());
            TokenScheme tokens = AuthTokenFlag.read(config.auth().token(), secrets);
            StartNotes.early(config);
            this.member = start(founders, restarted, world);
            StartNotes.late(config, tokens);
            checkVersion(member);
            member.agents().onRemoved(afterRemoval);
            member.proposals().favourRevocations(config.gates().isOn("PriorityRequest"));
            member.slow()
                    .configure(
                            config.ops().warningApplyNanos(),
                            why -> RefusalStatus.of(why).message(),
                            member::header);
            this.handover = new LeadershipHandover(member);
            OtherMembers others = peerSide.others(member);
            LeaderCalls leader = new LeaderCalls(member, others);
            Reconfiguration changes = new Reconfiguration(member, leader, config.strictReconfigCheck());
            member.published().auth().tokens().ttlNanos(config.auth().tokenTtlNanos());
            Identities identities =
                    new Identities(member, tokens, config.clientTls().clientCertAuth());
            Services services = new Services(member, identities, config.maxRequestBytes(), config.maxTxnOps());
            services.ends().limitNanos(config.ops().warningUnaryNanos());
            Passwords passwords = new Passwords(
                    offload,
                    secrets,
                    config.auth().bcryptCost(),
                    Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
            LateWaker watchWaker = new LateWaker();
            WatchService watches = new WatchService(
                    services, loops.loops(), config.progressNanos(), watchWaker, new SplittableRandom());
            member.agents().changeListener(watches);
            this.metrics = new Metrics(config, member);
            metrics.add(unexpected);
            metrics.add(peerSide.series());
            metrics.promotions(changes);
            metrics.serving(watches.hub(), services.clients());
            metrics.files(disk, peerSide.series());
            LeaderLeases leases = new LeaderLeases(member, leader);
            List<RpcMethod> methods = methods(config, services, watches, offload, passwords, changes, leases);
            this.clients = new ClientSide(config, loops, member, metrics, clientTls);
            clients.bind(tracing == null ? methods : tracing.follow(methods), commandLine, offload, this::bind);
            this.peers = peers(
                    () -> RpcServer.builder(loops)
                            .config(peerSide.limits())
                            .http(peerSide.routes(member, services, changes)),
                    peerTls);
            peers.encrypt();
            watchWaker.target(thread(watches.catchUp()));
            // Members that start together request each other's hashes, so serve peers first or they would block each
            // other.
            peers.serveQuietly();
            if (restarted && config.gates().initialCorruptCheck()) InitialHashCheck.run(member, others);
            startThreads(
                    coreWaker,
                    committerWaker,
                    List.of(
                            new MembershipLog(member),
                            new VersionMonitor(
                                    member,
                                    others,
                                    config.downgradeCheckNanos() > 0 ? config.downgradeCheckNanos() : NEVER_NANOS),
                            new HashMonitor(
                                    member,
                                    others,
                                    offload,
                                    config.corruptCheckNanos(),
                                    config.gates().compactHashCheck() ? config.compactHashCheckNanos() : 0),
                            new AutoCompactor(
                                    member,
                                    compaction,
                                    why -> RefusalStatus.of(why).message())));
            BootDefragmentation.begin(member, config.bootstrapDefragMegabytes());
            sayOfPeers("serving peer traffic");
            clientTls.announce();
            clients.serveMetrics(offload, this::bind);
            sayServing();
            member.publish();
            done = true;
        } finally {
            if (!done) release();
        }
    }

    /**
     * Starts a member. It may not be ready yet when this returns; see {@link #serveWhenReady}.
     *
     * @param commandLine the process's command line, shown by the debug endpoints
     * @param fatal called once, on any thread, with the reason for a fatal error after startup
     * @param afterRemoval called once, on an agent thread, when this member has been removed from its cluster and
     *     should be closed
     * @throws StartError if the configuration, the directory or a port is unusable
     * @throws IOException on a disk error
     */
    static Server start(ServerConfig config, List<String> commandLine, Consumer<String> fatal, Runnable afterRemoval)
            throws StartError, IOException, InterruptedException {
        return new Server(config, commandLine, fatal, afterRemoval);
    }

    private TlsSide peerTls(SecureRandom secrets, Offload offload) throws StartError {
        List<String> urls = config.listenPeerUrls();
        if (config.socketReuseAddress() || config.socketReusePort()) {
            LOG.atInfo()
                    .addKeyValue("reuse-address", config.socketReuseAddress())
                    .addKeyValue("reuse-port", config.socketReusePort())
                    .log("configuring socket options");
        }
        LOG.atInfo().addKeyValue("listen-peer-urls", urls).log("configuring peer listeners");
        TlsSide tls = TlsSide.of("peer", config.peerTls(), urls, config.dataDir(), secrets, offload);
        tls.announce();
        tls.warnOfPlain(urls, "HTTP", "peer-client-cert-auth");
        try {
            for (String url : urls) {
                if (!Addresses.isSecure(url)) continue;
                if (!tls.hasCertificate()) {
                    throw new StartError(NO_PEER_CERTIFICATE.formatted(
                            Addresses.text(Addresses.of(List.of(url)).getFirst())));
                }
                tls.listening(false);
            }
        } catch (StartError unusable) {
            LOG.atError().addKeyValue("error", unusable.getMessage()).log("creating peer listener failed");
            throw unusable;
        }
        return tls;
    }

    private TlsSide clientTls(SecureRandom secrets, Offload offload) throws StartError {
        List<String> urls = config.listenClientUrls();
        LOG.atInfo().addKeyValue("listen-client-urls", urls).log("configuring client listeners");
        TlsSide tls = TlsSide.of("client", config.clientTls(), urls, config.dataDir(), secrets, offload);
        tls.warnOfPlain(urls, "http or unix", "client-cert-auth");
        return tls;
    }

    /**
     * Waits until the member has joined the cluster, then starts accepting clients.
     *
     * @throws StartError if the TLS files are unusable
     */
    void serveWhenReady() throws StartError, InterruptedException {
        member.awaitReady();
        LOG.info("ready to serve client requests");
        clients.encrypt();
        LOG.atInfo().addKeyValue("service", "").addKeyValue("status", "SERVING").log("grpc service status changed");
        clients.serve();
        InitDaemon.ready(System.getenv("NOTIFY_SOCKET"));
    }

    /** The first client listener's address, with the OS-assigned port if port 0 was requested. */
    InetSocketAddress clientAddress() {
        return clients.firstAddress();
    }

    /** All gRPC methods served to clients. */
    static List<RpcMethod> methods(
            ServerConfig config,
            Services services,
            WatchService watches,
            Offload offload,
            Passwords passwords,
            Reconfiguration changes,
            LeaderLeases leases) {
        List<RpcMethod> inner = new ArrayList<>();
        inner.addAll(new KvService(services, offload).methods());
        inner.addAll(watches.methods());
        inner.addAll(new LeaseService(services, leases).methods());
        List<RpcMethod> methods = new ArrayList<>(inner);
        methods.addAll(new AuthService(services, passwords, new Logins(services, passwords, offload)).methods());
        methods.addAll(new LockService(services, inner).methods());
        methods.addAll(new ElectionService(services, inner).methods());
        methods.addAll(new ClusterService(services, changes).methods());
        HealthService health = new HealthService(services);
        Consumer<Boolean> defragmenting = config.gates().isOn("StopGRPCServiceOnDefrag") ? health::pause : _ -> {};
        methods.addAll(new MaintenanceService(services, offload, defragmenting).methods());
        methods.addAll(health.methods());
        return methods;
    }

    private void sayServing() {
        SemVer cluster = member.membership().clusterVersion();
        LoggingEventBuilder starting = LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("local-server-version", SemVer.SERVER.toString());
        if (cluster != null) starting = starting.addKeyValue("cluster-id", Member.hex(member.clusterId()));
        starting.addKeyValue("cluster-version", cluster == null ? "to_be_decided" : cluster.majorMinor())
                .log("starting etcd server");
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("initial-advertise-peer-urls", config.advertisePeerUrls())
                .addKeyValue("listen-peer-urls", config.listenPeerUrls())
                .addKeyValue("advertise-client-urls", config.advertiseClientUrls())
                .addKeyValue("listen-client-urls", config.listenClientUrls())
                .addKeyValue("listen-metrics-urls", config.listenMetricsUrls())
                .log("now serving peer/client/metrics");
    }

    private ClientListeners peers(Supplier<RpcServer.Builder> described, TlsSide tls) throws StartError, IOException {
        try {
            return ClientListeners.bind(config.listenPeerUrls(), described, tls, this::bind, NO_PEER_CERTIFICATE);
        } catch (StartError refused) {
            LOG.atError().addKeyValue("error", refused.getMessage()).log("creating peer listener failed");
            throw refused;
        }
    }

    private RpcServer bind(RpcServer.Builder builder, List<String> urls) throws StartError, IOException {
        RpcServer server = ClientListeners.bound(builder.reusePort(config.socketReusePort()), urls);
        listeners.add(server);
        return server;
    }

    private void startThreads(LateWaker coreWaker, LateWaker committerWaker, List<Agent> duties) {
        List<Agent> agents = new ArrayList<>(member.agents().onOneThread());
        agents.addAll(duties);
        AgentThread core = thread(new AgentGroup("core", agents));
        coreWaker.target(core);
        committerWaker.target(thread(member.backend().committer()));
        member.agents().wakeCompactorBy(thread(member.agents().compactor()));
        member.agents().segmentPipeline().wakenBy(thread(member.agents().logFiles()));
        member.agents()
                .segmentPipeline()
                .troubleTo(why -> LOG.atWarn()
                        .addKeyValue("segment-bytes", WalConfig.DEFAULT.segmentBytes())
                        .addKeyValue("error", why.getMessage())
                        .log("failed to preallocate space when creating a new WAL"));
        running = true;
        for (AgentThread thread : threads) thread.start();
    }

    private AgentThread thread(Agent agent) {
        AgentThread thread = new AgentThread(agent, clock, (failedAgent, why) -> failed(why, failedAgent.name()), 0);
        threads.add(thread);
        return thread;
    }

    /** The cluster may have agreed on a newer version than this binary supports. */
    private static void checkVersion(LocalMember member) throws StartError {
        SemVer cluster = member.membership().clusterVersion();
        if (cluster == null || !SemVer.SERVER.isBelow(cluster)) return;
        throw new StartError("invalid downgrade; server version " + SemVer.SERVER.minorOnly()
                + " is lower than determined cluster version " + cluster.majorMinor());
    }

    /** An event loop survives an exception unless it shows that the database is unreadable. */
    private void onLoop(Throwable thrown, UnexpectedErrors unexpected) {
        unexpected.accept(thrown);
        BoltException damage = StoreDamage.in(thrown);
        if (damage != null) failed(damage, "the database");
    }

    /** Reports only the first failure; later ones are its consequences. */
    private void failed(Throwable why, String where) {
        if (why instanceof MemberClosed) return; // a read racing with shutdown
        if (!failed.compareAndSet(false, true)) return;
        LOG.atError()
                .addMarker(Logs.FATAL)
                .addKeyValue("agent", where)
                .setCause(why)
                .log("the member cannot go on: " + why.getMessage());
        fatal.accept(where + ": " + why);
    }

    private BackendConfig backendConfig(LateWaker committer, LateWaker core) {
        return BackendConfig.defaults(committer, core, why -> failed(why, "the database"))
                .withSealNanos(config.backendBatchIntervalNanos())
                .withSealWrites(config.backendBatchLimit() > 0 ? config.backendBatchLimit() : Long.MAX_VALUE);
    }

    private LocalMember start(Founders founders, boolean restarted, MemberWorld world)
            throws StartError, IOException, InterruptedException {
        try {
            if (config.learnersMax() < 0) throw new StartError("membership: too many learner members in cluster");
            return new MemberStart(setupOf(config, founders.discovered(config, restarted)), world).start();
        } catch (StartError refused) {
            if (refused.file().isEmpty()) {
                LOG.atError().addKeyValue("error", refused.getMessage()).log("bootstrap failed");
            }
            throw refused;
        }
    }

    private static MemberSetup setupOf(ServerConfig config, Founders founders) {
        return new MemberSetup(
                new MemberSetup.Attributes(config.name(), config.advertiseClientUrls()),
                new MemberSetup.Cluster(
                        config.advertisePeerUrls(),
                        founders.peerUrls(),
                        founders.token(),
                        config.initialClusterState().equals("existing"),
                        config.learnersMax(),
                        config.forceNewCluster()),
                new MemberSetup.Timing(
                        TimeUnit.MILLISECONDS.toNanos(config.heartbeatMillis()),
                        config.initialElectionTickAdvance(),
                        config.electionTicks(),
                        config.preVote(),
                        config.requestTimeoutNanos()),
                new MemberSetup.Log(
                        config.walDir(),
                        config.snapshotEntries(),
                        config.maxSnapshots(),
                        config.catchupEntries(),
                        config.maxWals(),
                        LOG_BYTES_MAX),
                new MemberSetup.Storage(
                        config.dataDir(),
                        config.quotaBytes(),
                        config.compactionBatchLimit(),
                        config.compactionSleepNanos()));
    }

    private static RaftLogger raftLogger() {
        Logger raft = LoggerFactory.getLogger("raft");
        return new RaftLogger() {
            @Override
            public boolean takes(Level level) {
                return level != Level.DEBUG || raft.isDebugEnabled();
            }

            @Override
            public void log(Level level, String line) {
                switch (level) {
                    case DEBUG -> raft.debug(line);
                    case INFO -> raft.info(line);
                    case WARN -> raft.warn(line);
                    case ERROR -> raft.error(line);
                }
            }
        };
    }

    /** The underlying member, for embedding and tests. */
    LocalMember member() {
        return member;
    }

    /** Shuts down calls, agents and files in etcd's order. Clients get up to the request timeout to disconnect. */
    @Override
    public void close() {
        LOG.atInfo()
                .addKeyValue("name", config.name())
                .addKeyValue("data-dir", config.dataDir().toString())
                .addKeyValue("advertise-peer-urls", config.advertisePeerUrls())
                .addKeyValue("advertise-client-urls", config.advertiseClientUrls())
                .log("closing etcd server");
        for (RpcServer listener : listeners) {
            if (peers.contains(listener)) continue; // peers are needed until the end
            listener.shutdownGracefully(config.requestTimeoutNanos())
                    .completeOnTimeout(null, 2 * config.requestTimeoutNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
        handover.run();
        sayOfPeers("stopping serving peer traffic");
        release();
        sayOfPeers("stopped serving peer traffic");
        LOG.atInfo()
                .addKeyValue("name", config.name())
                .addKeyValue("data-dir", config.dataDir().toString())
                .addKeyValue("advertise-peer-urls", config.advertisePeerUrls())
                .addKeyValue("advertise-client-urls", config.advertiseClientUrls())
                .log("closed etcd server");
    }

    private void sayOfPeers(String line) {
        for (String url : config.listenPeerUrls()) {
            LOG.atInfo()
                    .addKeyValue("address", url.substring(url.indexOf("://") + 3))
                    .log(line);
        }
    }

    /** Releases the log and runs the agents' other cleanup when they were never started. */
    private static void closeUnstarted(LocalMember member) {
        try {
            new AgentGroup("core", member.agents().onOneThread()).onClose();
        } catch (Exception failed) {
            LOG.atWarn()
                    .addKeyValue("error", String.valueOf(failed.getMessage()))
                    .log("closing a member that did not start failed");
        }
    }

    private void release() {
        if (member != null) member.raft().leaveOthers(); // before peer connections close
        // before the threads, which maintain state the handlers need
        for (RpcServer listener : listeners) listener.close();
        listeners.clear();
        if (tracing != null) tracing.close();
        List<String> late = AgentThread.end(threads, AGENT_END_NANOS);
        threads.clear();
        // late agents and readers will find the files closed; that is not a member failure
        failed.set(true);
        if (member != null) {
            if (!running) closeUnstarted(member);
            member.close();
        }
        loops.close(); // last: the components above may still respond to calls
        if (!late.isEmpty()) throw new IllegalStateException("agents do not end their turns: " + late);
    }
}
