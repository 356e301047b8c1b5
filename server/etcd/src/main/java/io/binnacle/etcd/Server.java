package io.binnacle.etcd;

import io.binnacle.backend.StoreDamage;
import io.binnacle.bolt.BoltException;
import io.binnacle.etcd.config.DirectoryFlags;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.etcd.discovery.StatefulSetReader;
import io.binnacle.etcd.log.AuditWriter;
import io.binnacle.etcd.metrics.LimitSeries;
import io.binnacle.etcd.metrics.MeteredDisk;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.PeerSeries;
import io.binnacle.etcd.metrics.UnexpectedErrors;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.etcd.net.LocalAddress;
import io.binnacle.etcd.net.PortTrial;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.etcd.tracing.Tracing;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.WatchedDisk;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.replication.cluster.LeadershipHandover;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.DataDirectory;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.safety.autopilot.membership.ScaleWatch;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.Pod;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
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
    /** The streams that never end by themselves, in gRPC and JSON. Clients resume them on another member. */
    private static final Pattern ENDLESS_PATHS = Pattern.compile("(?i).*(/watch|keepalive|/observe)");

    private final ServerConfig config;
    private final MeteredDisk disk;
    private final UnexpectedErrors unexpected;
    private final MemberThreads threads;
    private final List<RpcServer> listeners = new ArrayList<>();
    private final CertificateWatch certificates = new CertificateWatch();
    private final RpcLoops loops;
    private final HostShares shares;
    private final WiredMember wired;
    private final LocalMember member;
    private final ClientSide clients;
    private final ClientListeners peers;
    private final @Nullable Tracing tracing;
    private final @Nullable AuditWriter audit;

    /**
     * Starts a member. It may not be ready yet when this returns; see {@link #serveWhenReady}.
     *
     * @param commandLine the process's command line, shown by the debug endpoints
     * @param fatal called once, on any thread, with the reason for a fatal error after startup
     * @param afterRemoval called once, on an agent thread, when this member has been removed from its cluster and
     *     should be closed
     * @param reopen called instead of {@code fatal} if the member should be closed and started again
     * @throws StartError if the configuration, the directory or a port is unusable
     * @throws IOException on a disk error
     */
    public Server(
            ServerConfig config,
            Machine machine,
            List<String> commandLine,
            Consumer<String> fatal,
            Runnable afterRemoval,
            Runnable reopen)
            throws StartError, IOException, InterruptedException {
        this.config = config;
        Clock clock = machine.clock();
        this.unexpected = new UnexpectedErrors(clock);
        Consumer<String> flushesAudit = why -> flushAudit(); // its last records may say why the member ends
        this.threads = new MemberThreads(machine, flushesAudit.andThen(fatal), reopen);
        DirectoryFlags directories = config.directories();
        Disk system = config.storage().unsafeNoFsync() ? SystemDisk.unsynced() : new SystemDisk();
        this.disk = new MeteredDisk(machine.disk(system), clock, directories.walDir());
        this.loops = machine.loops(this::onLoop);
        this.shares = HostShares.ofProcess(loops.loops().size());
        boolean done = false;
        try {
            SecureRandom secrets = new SecureRandom();
            Offload offload = threads.offload();
            TlsSide peerTls = PeerSide.tls(config, secrets, certificates);
            TlsSide clientTls = ClientSide.tls(config, secrets, certificates);
            PortTrial.run(config, loops);
            this.tracing = config.ops().tracing().start();
            boolean restarted = findLog();
            Founders founders = restarted ? Founders.ofOld(config) : Founders.of(config);
            InetAddress from = LocalAddress.of(config);
            CompactionPolicy compaction = config.ops().autoCompaction();
            StartLine.log(config, restarted, founders, from == null ? "" : from.getHostAddress(), compaction);
            PeerSide peerSide = new PeerSide(config, peerTls, from, loops, shares, machine, disk, offload);
            RejoinPorts ports = new RejoinPorts(config, loops, shares, peerTls, clientTls);
            this.audit = config.audit().writer(clock, secrets);
            AuditLog records = audit == null ? null : audit.log();
            this.wired = new MemberFactory(config, new WatchedDisk(disk), machine, threads, loops, peerSide, ports)
                    .open(founders, restarted, compaction, secrets, scale(), listener(afterRemoval), records);
            this.member = wired.member();

            this.clients = new ClientSide(config, loops, shares, member, metrics(peerSide.series()), clientTls);
            clients.bind(
                    tracing == null ? wired.methods() : tracing.follow(wired.methods()),
                    wired,
                    commandLine,
                    offload,
                    listeners);
            this.peers = peerSide.bind(wired, listeners);
            meetPeers(restarted && !member.raft().filter().isEmpty()); // a rejoin has emptied it

            if (audit != null) audit.start();
            threads.start(wired);
            BootDefragmentation.begin(member, config.once().defragMegabytes());
            logPeers("serving peer traffic");
            clientTls.announce();
            clients.serveMetrics(offload, listeners);
            logServing();
            wired.publish();
            done = true;
        } finally {
            if (!done) release();
        }
    }

    /**
     * Waits until the member has joined the cluster, then starts accepting clients.
     *
     * @throws StartError if the TLS files are unusable
     */
    public void serveWhenReady() throws StartError, InterruptedException {
        // A standby must tell how to take over even if it has started after its cluster was lost.
        if (member.isStandby() || member.health().awaitReadyOrWaiting()) clients.serveProbes();
        member.health().awaitReady();
        if (member.isReadyBySnapshot()) awaitBacklog();
        LOG.info("ready to serve client requests");
        clients.encrypt();
        LOG.atInfo().addKeyValue("service", "").addKeyValue("status", "SERVING").log("grpc service status changed");
        clients.serve();
    }

    /**
     * A member that is far behind might refuse writes as overloaded. A linearizable read waits until it has caught up.
     * If that fails, the clients are let in to hear why.
     */
    private void awaitBacklog() throws InterruptedException {
        CountDownLatch read = new CountDownLatch(1);
        member.raft().readBarrier(read::countDown, why -> read.countDown());
        read.await(); // the request timeout bounds it
    }

    /** The first client listener's address, with the OS-assigned port if port 0 was requested. */
    public InetSocketAddress clientAddress() {
        return clients.firstAddress();
    }

    /** Whether the directory has a log. A member that has run in this process never begins anew without one. */
    private boolean findLog() throws StartError, IOException {
        DirectoryFlags directories = config.directories();
        boolean found = new DataDirectory(disk, directories.dataDir(), directories.walDir()).hasLog();
        if (found || config.once().createsMember()) return found;
        throw new StartError("the log in " + directories.walDir() + " has vanished while the member ran");
    }

    /** Members that start together request each other's hashes, so each must serve its peers before its checks. */
    private void meetPeers(boolean restarted) throws StartError, InterruptedException {
        peers.encrypt();
        peers.serveQuietly();
        if (!config.once().checksPeers()) return;
        wired.checkWithPeers(
                config.cluster().enableV2(), restarted && config.gates().initialCorruptCheck());
    }

    private Scale.Source scale() throws StartError {
        Pod pod = config.cluster().pod();
        if (pod == null) return Scale.Source.NONE;
        return new StatefulSetReader(
                pod.statefulSet(),
                System.getenv(),
                StatefulSetReader.SERVICE_ACCOUNT,
                loops,
                certificates,
                threads.offload());
    }

    private MemberListener listener(Runnable afterRemoval) {
        return new MemberListener() {
            @Override
            public void removed() {
                afterRemoval.run();
            }

            @Override
            public void sheds(boolean now) {
                clients.shed(now);
            }
        };
    }

    private Metrics metrics(PeerSeries peerSeries) {
        var limits = new LimitSeries(shares, loops.memory(), new SystemClock())
                .ofMember(
                        shares.peers().connections(),
                        wired.watches().watcherBytes(),
                        wired.indexBytes(),
                        member.published().auth().tokens().bytes());
        return new Metrics(config, wired, disk, peerSeries, List.of(unexpected, certificates, limits));
    }

    private void logServing() {
        SemVer cluster = member.membership().clusterVersion();
        LoggingEventBuilder starting = LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("local-server-version", SemVer.SERVER.toString());
        if (cluster != null) starting = starting.addKeyValue("cluster-id", Member.hex(member.clusterId()));
        starting.addKeyValue("cluster-version", cluster == null ? "to_be_decided" : cluster.majorMinor())
                .log("starting etcd server");
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("initial-advertise-peer-urls", config.network().advertisePeerUrls())
                .addKeyValue("listen-peer-urls", config.network().listenPeerUrls())
                .addKeyValue("advertise-client-urls", config.network().advertiseClientUrls())
                .addKeyValue("listen-client-urls", config.network().listenClientUrls())
                .addKeyValue("listen-metrics-urls", config.network().listenMetricsUrls())
                .log("now serving peer/client/metrics");
    }

    /** An event loop survives an exception unless it shows that the database is unreadable. */
    private void onLoop(Throwable thrown) {
        unexpected.accept(thrown);
        BoltException damage = StoreDamage.in(thrown);
        if (damage != null) threads.readFailed(damage);
    }

    LocalMember member() {
        return member;
    }

    /** Shuts down calls, agents and files in etcd's order. Requests get up to their timeout to finish. */
    @Override
    public void close() {
        close(config.raft().requestTimeoutNanos(), true);
    }

    /** Shuts down after open calls have had this long to finish. A leader may hand over to another member first. */
    void close(long graceNanos, boolean handsOver) {
        logClose("closing etcd server");
        CompletableFuture<Void> left = graceNanos > 0 ? wired.leave() : CompletableFuture.completedFuture(null);
        left = left.completeOnTimeout(null, ScaleWatch.LEAVE_NANOS, TimeUnit.NANOSECONDS);
        CompletableFuture<?>[] drained = listeners.stream()
                .filter(listener -> !peers.contains(listener)) // peers are needed until the end
                .map(listener -> listener.shutdownGracefully(graceNanos, ENDLESS_PATHS.asMatchPredicate()))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(drained)
                .completeOnTimeout(null, 2 * graceNanos, TimeUnit.NANOSECONDS)
                .join();
        left.join();
        if (handsOver) {
            LeadershipHandover.begin(member)
                    .completeOnTimeout(null, member.raft().departureNanosMax(), TimeUnit.NANOSECONDS)
                    .join();
        }
        logPeers("stopping serving peer traffic");
        release();
        logPeers("stopped serving peer traffic");
        logClose("closed etcd server");
    }

    /** Shuts down at once. A leader that still can hands over first. */
    void closeAfterFailure() {
        close(0, !threads.coreFailed());
    }

    /** Drops all clients and peers without notice, runs {@code unplug}, then frees the threads and files. */
    void kill(Runnable unplug) {
        threads.abandon();
        for (RpcServer listener : listeners) listener.abort();
        unplug.run();
        release();
    }

    private void logClose(String line) {
        LOG.atInfo()
                .addKeyValue("name", config.name())
                .addKeyValue("data-dir", config.directories().dataDir().toString())
                .addKeyValue("advertise-peer-urls", config.network().advertisePeerUrls())
                .addKeyValue("advertise-client-urls", config.network().advertiseClientUrls())
                .log(line);
    }

    private void logPeers(String line) {
        for (String url : config.network().listenPeerUrls()) {
            LOG.atInfo()
                    .addKeyValue("address", url.substring(url.indexOf("://") + 3))
                    .log(line);
        }
    }

    private void flushAudit() {
        if (audit != null) audit.flush();
    }

    private void release() {
        if (member != null) member.raft().leaveOthers(); // before peer connections close
        // before the threads, which maintain state the handlers need
        for (RpcServer listener : listeners) listener.close();
        listeners.clear();
        certificates.close();
        if (tracing != null) tracing.close();
        List<String> late = threads.stop(wired);
        if (audit != null) audit.close();
        loops.close(); // last: the components above may still respond to calls
        if (!late.isEmpty()) throw new IllegalStateException("agents did not finish their turns: " + late);
    }
}
