package io.binnacle.etcd;

import io.binnacle.backend.BackendConfig;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.ThreadReadAhead;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.AutoCompactor;
import io.binnacle.member.cluster.CompactionPolicy;
import io.binnacle.member.cluster.HashMonitor;
import io.binnacle.member.cluster.MembershipLog;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.VersionMonitor;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.start.MemberStart;
import io.binnacle.member.start.StartError;
import io.binnacle.raft.RaftLogger;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the configuration into a member and its background duties. Confined to the startup thread. */
final class MemberWiring {

    private static final Logger LOG = LoggerFactory.getLogger(MemberWiring.class);
    /** Maximum size of the in-memory Raft log. */
    private static final long LOG_BYTES_MAX =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 8);
    /** Each batch holds 1,000 keys. */
    private static final int READ_AHEAD_BATCHES = 4;

    private final ServerConfig config;
    private final Disk disk;
    private final Clock clock;
    private final MemberThreads threads;

    MemberWiring(ServerConfig config, Disk disk, Clock clock, MemberThreads threads) {
        this.config = config;
        this.disk = disk;
        this.clock = clock;
        this.threads = threads;
    }

    /** Opens the member's files, or creates them. The caller must close the member. */
    LocalMember open(Founders founders, boolean restarted, PeerSide peerSide)
            throws StartError, IOException, InterruptedException {
        try {
            if (config.cluster().learnersMax() < 0) {
                throw new StartError("membership: too many learner members in cluster");
            }
            return new MemberStart(setup(founders.discovered(config, restarted)), world(peerSide)).start();
        } catch (StartError refused) {
            if (refused.file().isEmpty()) {
                LOG.atError().addKeyValue("error", refused.getMessage()).log("bootstrap failed");
            }
            throw refused;
        }
    }

    /** Checks the opened member and applies the settings that are not part of its setup. */
    void configure(LocalMember member) throws StartError {
        checkVersion(member);
        member.proposals().favourRevocations(config.gates().isOn("PriorityRequest"));
        member.slow().configure(config.ops().warningApplyNanos(), member::header);
        member.published().auth().tokens().ttlNanos(config.auth().tokenTtlNanos());
    }

    /** The agents that look after the cluster in the background. */
    List<Agent> duties(LocalMember member, Agent guard, OtherMembers others, CompactionPolicy compaction) {
        List<Agent> duties = new ArrayList<>(List.of(
                guard,
                new MembershipLog(member),
                new VersionMonitor(member, others, config.checks().downgradeCheckNanos()),
                new HashMonitor(
                        member,
                        others,
                        threads.offload(),
                        config.checks().corruptCheckNanos(),
                        config.gates().compactHashCheck() ? config.checks().compactHashCheckNanos() : 0)));
        AutoCompactor.duty(member, compaction).ifPresent(duties::add);
        return duties;
    }

    private MemberWorld world(PeerSide peerSide) {
        return new MemberWorld(
                disk,
                clock,
                new SplittableRandom(),
                raftLogger(),
                threads.core(),
                backendConfig(),
                WalConfig.DEFAULT,
                threads.offload(),
                new ThreadReadAhead("restore", READ_AHEAD_BATCHES),
                peerSide::open,
                peerSide.remote());
    }

    private BackendConfig backendConfig() {
        return BackendConfig.defaults(threads.committer(), threads.core(), why -> threads.failed(why, "the database"))
                .withSealNanos(config.storage().backendBatchIntervalNanos())
                .withSealWrites(
                        config.storage().backendBatchLimit() > 0
                                ? config.storage().backendBatchLimit()
                                : Long.MAX_VALUE);
    }

    private MemberSetup setup(Founders founders) {
        return new MemberSetup(
                new MemberSetup.Attributes(config.name(), config.network().advertiseClientUrls()),
                new MemberSetup.Cluster(
                        config.network().advertisePeerUrls(),
                        founders.peerUrls(),
                        founders.token(),
                        config.cluster().initialClusterState().equals("existing"),
                        config.cluster().learnersMax(),
                        config.cluster().forceNewCluster()),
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
                        LOG_BYTES_MAX),
                new MemberSetup.Storage(
                        config.directories().dataDir(),
                        config.storage().quotaBytes(),
                        config.storage().compactionBatchLimit(),
                        config.storage().compactionSleepNanos()));
    }

    /** The cluster may have agreed on a newer version than this binary supports. */
    private static void checkVersion(LocalMember member) throws StartError {
        SemVer cluster = member.membership().clusterVersion();
        if (cluster == null || !SemVer.SERVER.isBelow(cluster)) return;
        throw new StartError("invalid downgrade; server version " + SemVer.SERVER.minorOnly()
                + " is lower than determined cluster version " + cluster.majorMinor());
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
}
