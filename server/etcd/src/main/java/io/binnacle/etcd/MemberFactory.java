package io.binnacle.etcd;

import io.binnacle.backend.BackendConfig;
import io.binnacle.base.HeapShares;
import io.binnacle.base.Parallelism;
import io.binnacle.etcd.config.AuthTokenFlag;
import io.binnacle.etcd.config.CheckFlags;
import io.binnacle.etcd.config.GrpcFlags;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.config.TlsFlags;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.io.ThreadReadAhead;
import io.binnacle.io.WatchedDisk;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.autopilot.membership.AddressProof;
import io.binnacle.member.safety.autopilot.membership.Placement;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.member.serving.service.KvService;
import io.binnacle.member.serving.service.Services;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.member.wiring.MemberHost;
import io.binnacle.member.wiring.MemberSettings;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.mvcc.watch.WatchLimits;
import io.binnacle.raft.RaftLogger;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the configuration into a member's settings, and this process into its host. Confined to the startup thread. */
record MemberFactory(
        ServerConfig config,
        WatchedDisk disk,
        Machine machine,
        MemberThreads threads,
        RpcLoops loops,
        PeerSide peerSide,
        RejoinPorts rejoinPorts) {

    private static final Logger LOG = LoggerFactory.getLogger(MemberFactory.class);
    /** Each batch holds 1,000 keys. A few keep the reading thread ahead of the index, and take little heap. */
    private static final int READ_AHEAD_BATCHES = 4;

    /** Opens the member's files, or creates them. The caller must close the member. */
    WiredMember open(
            Founders founders,
            boolean restarted,
            CompactionPolicy compaction,
            SecureRandom secrets,
            Scale.Source scale,
            MemberListener listener,
            @Nullable AuditLog audit)
            throws StartError, IOException, InterruptedException {
        TokenScheme tokens = AuthTokenFlag.read(config.auth().token(), secrets);
        StartNotes.early(config);
        try {
            if (config.cluster().learnersMax() < 0) {
                throw new StartError("membership: too many learner members in cluster");
            }
            MemberSettings settings = new MemberSettings(
                    setup(founders.discovered(config, restarted)), calls(), auth(tokens), duties(compaction));
            WiredMember wired = open(settings, host(secrets, scale, listener, audit));
            StartNotes.late(config, tokens);
            return wired;
        } catch (StartError refused) {
            if (refused.file().isEmpty()) {
                LOG.atError().addKeyValue("error", refused.getMessage()).log("bootstrap failed");
            }
            throw refused;
        }
    }

    private WiredMember open(MemberSettings settings, MemberHost host)
            throws StartError, IOException, InterruptedException {
        try {
            return new WiredMember(settings, host, null);
        } catch (StartError refused) {
            Loss loss = refused.loss();
            if (loss == null) throw refused;
            AddressProof proof = new AddressProof(host.secrets());
            Placement placement =
                    Placement.of(settings.setup(), loss, disk, machine.clock(), host.peerCalls(), host.scale(), proof);
            rejoinPorts.await(placement);
            return new WiredMember(settings, host, placement.identity());
        }
    }

    private MemberSettings.Calls calls() {
        GrpcFlags grpc = config.grpc();
        return new MemberSettings.Calls(
                grpc.maxRequestBytes(),
                config.ops().warningUnaryNanos(),
                grpc.maxTxnOps(),
                grpc.progressNanos(),
                WatchLimits.defaults(grpc.maxRequestBytes() + Services.GRPC_OVERHEAD_BYTES)
                        .within(HeapShares.PROCESS, loops.loops().size()),
                KvService.LOOP_KEYS_MAX,
                config.gates().isOn("StopGRPCServiceOnDefrag"));
    }

    private MemberSettings.Auth auth(TokenScheme tokens) throws StartError {
        TlsFlags tls = config.clientTls();
        boolean certificatesNeeded = tls.clientCertAuth() || !tls.authorities().isEmpty();
        return new MemberSettings.Auth(
                tokens,
                config.auth().bcryptCost(),
                tls.clientCertAuth(),
                Parallelism.PROCESS.half(),
                certificatesNeeded,
                config.auth().rootPassword());
    }

    private MemberSettings.Duties duties(CompactionPolicy compaction) {
        CheckFlags checks = config.checks();
        return new MemberSettings.Duties(
                checks.downgradeCheckNanos(),
                config.cluster().strictReconfigCheck(),
                checks.corruptCheckNanos(),
                compaction,
                config.gates().compactHashCheck() ? checks.compactHashCheckNanos() : 0);
    }

    private MemberHost host(
            SecureRandom secrets, Scale.Source scale, MemberListener listener, @Nullable AuditLog audit) {
        var listening = new AmnesiaGuard.Listening(machine.formerPeersNanos(), peerSide::hasConnections);
        return new MemberHost(
                world(),
                disk,
                loops.loops(),
                peerSide.calls(),
                scale,
                listening,
                new SplittableRandom(),
                secrets,
                listener,
                audit);
    }

    private MemberWorld world() {
        return new MemberWorld(
                disk,
                machine.clock(),
                new SplittableRandom(),
                raftLogger(),
                threads::waker,
                backendConfig(),
                WalConfig.DEFAULT,
                threads.offload(),
                new ThreadReadAhead("restore", READ_AHEAD_BATCHES),
                peerSide::open,
                peerSide.remote(),
                MemberLimits.DEFAULT);
    }

    private BackendConfig backendConfig() {
        long writes = config.storage().backendBatchLimit();
        return BackendConfig.defaults(
                        threads.waker(MemberThread.COMMITTER),
                        threads.waker(MemberThread.CORE),
                        why -> threads.failed(why, "the database"))
                .withSeal(writes > 0 ? writes : Long.MAX_VALUE, config.storage().backendBatchIntervalNanos());
    }

    private MemberSetup setup(Founders founders) {
        return new MemberSetup(
                new MemberSetup.Attributes(
                        config.name(),
                        config.network().advertiseClientUrls(),
                        config.cluster().standby()),
                new MemberSetup.Cluster(
                        config.network().advertisePeerUrls(),
                        founders.peerUrls(),
                        founders.token(),
                        config.cluster().initialClusterState().equals("existing"),
                        config.cluster().learnersMax(),
                        config.once().forceNewCluster(),
                        config.cluster().pod()),
                new MemberSetup.Timing(
                        TimeUnit.MILLISECONDS.toNanos(config.raft().heartbeatMillis()),
                        config.raft().initialElectionTickAdvance(),
                        config.raft().electionTicks(),
                        config.raft().preVote(),
                        config.raft().requestTimeoutNanos()),
                new MemberSetup.Log(
                        config.directories().walDir(),
                        config.snapshots().snapshotEntries(),
                        config.snapshots().maxSnapshots(),
                        config.snapshots().catchupEntries(),
                        config.snapshots().maxWals(),
                        HeapShares.PROCESS.logBytes()),
                new MemberSetup.Storage(
                        config.directories().dataDir(),
                        config.storage().quotaBytes(),
                        config.storage().compactionBatchLimit(),
                        config.storage().compactionSleepNanos()),
                new MemberSetup.Apply(
                        config.ops().warningApplyNanos(),
                        config.gates().isOn("PriorityRequest"),
                        config.auth().tokenTtlNanos()),
                config.autopilot());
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
                // Routine beside a slow disk, where two batches in flight may end at the same entry.
                boolean routine = line.endsWith(" missing from unstable log; ignoring");
                switch (routine ? Level.DEBUG : level) {
                    case DEBUG -> raft.debug(line);
                    case INFO -> raft.info(line);
                    case WARN -> raft.warn(line);
                    case ERROR -> raft.error(line);
                }
            }
        };
    }
}
