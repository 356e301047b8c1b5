package io.binnacle.etcd;

import io.binnacle.base.Parallelism;
import io.binnacle.base.Release;
import io.binnacle.base.text.GoDuration;
import io.binnacle.command.ShownLine;
import io.binnacle.etcd.config.CheckFlags;
import io.binnacle.etcd.config.DirectoryFlags;
import io.binnacle.etcd.config.DiscoveryFlags;
import io.binnacle.etcd.config.NetworkFlags;
import io.binnacle.etcd.config.RaftFlags;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.io.DataLayout;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The startup log line that lists the member's configuration, with etcd's field names. */
final class StartLine {

    private static final Logger LOG = LoggerFactory.getLogger(StartLine.class);

    private StartLine() {}

    /**
     * Writes the line.
     *
     * @param initialized whether the member already has a log
     * @param founders the initial members of a new cluster; omitted if the member has a log
     * @param localAddress source address for connections to peers; empty for any
     * @param compaction the history retention policy
     */
    static void log(
            ServerConfig config,
            boolean initialized,
            Founders founders,
            String localAddress,
            CompactionPolicy compaction) {
        DirectoryFlags directories = config.directories();
        RaftFlags raft = config.raft();
        NetworkFlags network = config.network();
        CheckFlags checks = config.checks();
        String retention = GoDuration.format(compaction.nanos());
        LoggingEventBuilder line = program()
                .addKeyValue("member-initialized", initialized)
                .addKeyValue("name", config.name())
                .addKeyValue("data-dir", directories.dataDir().toString())
                .addKeyValue("wal-dir", directories.walDirText())
                .addKeyValue("wal-dir-dedicated", directories.walDirText())
                .addKeyValue(
                        "member-dir",
                        directories.dataDir().resolve(DataLayout.MEMBER).toString())
                .addKeyValue("force-new-cluster", config.once().forceNewCluster())
                .addKeyValue("heartbeat-interval", GoDuration.format(raft.heartbeatMillis() * 1_000_000))
                .addKeyValue(
                        "election-timeout",
                        GoDuration.format(raft.electionTicks() * raft.heartbeatMillis() * 1_000_000))
                .addKeyValue("initial-election-tick-advance", raft.initialElectionTickAdvance())
                .addKeyValue("snapshot-count", config.snapshots().snapshotCount())
                .addKeyValue("max-wals", config.snapshots().maxWals())
                .addKeyValue("max-snapshots", config.snapshots().maxSnapshots())
                .addKeyValue("snapshot-catchup-entries", config.snapshots().snapshotCatchupEntries())
                .addKeyValue("initial-advertise-peer-urls", network.advertisePeerUrls())
                .addKeyValue("listen-peer-urls", network.listenPeerUrls())
                .addKeyValue("advertise-client-urls", network.advertiseClientUrls())
                .addKeyValue("listen-client-urls", network.listenClientUrls())
                .addKeyValue("listen-metrics-urls", network.listenMetricsUrls())
                .addKeyValue("local-address", localAddress)
                .addKeyValue("cors", config.http().cors())
                .addKeyValue("host-whitelist", config.http().hostWhitelist())
                .addKeyValue("initial-cluster", initialized ? "" : MemberSetup.Cluster.text(founders.peerUrls()))
                .addKeyValue("initial-cluster-state", config.cluster().initialClusterState())
                .addKeyValue("initial-cluster-token", initialized ? "" : founders.token())
                .addKeyValue("quota-backend-bytes", config.storage().quotaBytes())
                .addKeyValue("max-request-bytes", config.grpc().maxRequestBytes())
                .addKeyValue("max-concurrent-streams", config.grpc().maxConcurrentStreams())
                .addKeyValue("pre-vote", raft.preVote())
                .addKeyValue("feature-gates", config.gates().text())
                .addKeyValue("initial-corrupt-check", config.gates().initialCorruptCheck())
                .addKeyValue("corrupt-check-time-interval", GoDuration.format(checks.corruptCheckNanos()))
                .addKeyValue("compact-check-time-interval", GoDuration.format(checks.compactHashCheckNanos()))
                .addKeyValue("auto-compaction-mode", config.ops().autoCompactionMode())
                .addKeyValue("auto-compaction-retention", retention)
                .addKeyValue("auto-compaction-interval", retention);
        discovery(line, config.discovery())
                .addKeyValue("downgrade-check-interval", GoDuration.format(checks.downgradeCheckNanos()))
                .addKeyValue("max-learners", config.cluster().learnersMax())
                .addKeyValue("v2-deprecation", "write-only")
                .log("starting an etcd server");
    }

    private static LoggingEventBuilder program() {
        return LOG.atInfo()
                .addKeyValue("etcd-version", SemVer.SERVER.toString())
                .addKeyValue("git-sha", "Binnacle " + Release.running())
                .addKeyValue("go-version", "Java " + System.getProperty("java.version"))
                .addKeyValue("go-os", os())
                .addKeyValue("go-arch", architecture())
                .addKeyValue("max-cpu-set", Parallelism.PROCESS.processors())
                .addKeyValue("max-cpu-available", Runtime.getRuntime().availableProcessors());
    }

    private static LoggingEventBuilder discovery(LoggingEventBuilder line, DiscoveryFlags discovery) {
        return line.addKeyValue("discovery-token", discovery.token())
                .addKeyValue(
                        "discovery-endpoints",
                        ShownLine.value("discovery-endpoints", String.join(",", discovery.endpoints())))
                .addKeyValue("discovery-dial-timeout", GoDuration.format(discovery.dialNanos()))
                .addKeyValue("discovery-request-timeout", GoDuration.format(discovery.requestNanos()))
                .addKeyValue("discovery-keepalive-time", GoDuration.format(discovery.keepaliveNanos()))
                .addKeyValue("discovery-keepalive-timeout", GoDuration.format(discovery.keepaliveTimeoutNanos()))
                .addKeyValue("discovery-insecure-transport", discovery.insecureTransport())
                .addKeyValue("discovery-insecure-skip-tls-verify", discovery.insecureSkipVerify())
                .addKeyValue("discovery-cert", discovery.certificate())
                .addKeyValue("discovery-key", discovery.key())
                .addKeyValue("discovery-cacert", discovery.authorities())
                .addKeyValue("discovery-user", ShownLine.value("discovery-user", discovery.user()));
    }

    /** The operating system name, as Go reports it. */
    static String os() {
        String name = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        return name.startsWith("mac") ? "darwin" : name.startsWith("windows") ? "windows" : name;
    }

    /** The processor's name, as Go reports it. */
    static String architecture() {
        String name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name.equals("x86_64") ? "amd64" : name;
    }
}
