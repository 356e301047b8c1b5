package io.binnacle.member.state.config;

import io.binnacle.member.state.actions.AutopilotSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A member's configuration, one record per concern. Adjacent components never have the same type, so swapping two
 * neighbouring arguments is a compile error. Durations and sizes carry their unit in the name.
 */
public record MemberSetup(
        Attributes attributes,
        Cluster cluster,
        Timing timing,
        Log log,
        Storage storage,
        Apply apply,
        AutopilotSettings autopilot) {

    /** What the member publishes about itself once it has started. */
    public record Attributes(String name, List<String> advertiseClientUrls, boolean standby) {}

    /**
     * How the member finds its place in a cluster.
     *
     * @param initialCluster the initial members' peer URLs, keyed by name; used only if there is no log yet
     * @param forceNewCluster whether to keep the data and continue as the cluster's only member
     * @param pod null unless a StatefulSet decides who the members are
     */
    public record Cluster(
            List<String> advertisePeerUrls,
            Map<String, List<String>> initialCluster,
            String initialClusterToken,
            boolean joinsExisting,
            int learnersMax,
            boolean forceNewCluster,
            @Nullable Pod pod) {

        /** Peer URLs by name, in the form of {@code --initial-cluster}. */
        public static String text(Map<String, List<String>> peerUrls) {
            StringJoiner pairs = new StringJoiner(",");
            new TreeMap<>(peerUrls).forEach((name, urls) -> urls.forEach(url -> pairs.add(name + "=" + url)));
            return pairs.toString();
        }
    }

    /**
     * Heartbeats, elections and timeouts.
     *
     * @param tickNanos the heartbeat interval
     * @param tickAdvance whether to shorten the first election timeout after startup
     */
    public record Timing(
            long tickNanos, boolean tickAdvance, int electionTicks, boolean preVote, long requestTimeoutNanos) {

        /** No wait that holds a member back and ends by itself is longer. It exceeds any legal election timeout. */
        public static final long WAIT_NANOS_MAX = 60_000_000_000L;

        public long electionNanos() {
            return tickNanos * electionTicks;
        }

        /** The length of a wait that is counted in election timeouts. */
        public long waitNanos(int elections) {
            return waitNanos(elections, electionNanos());
        }

        /** The same, for a given election timeout. */
        public static long waitNanos(int elections, long electionNanos) {
            return Math.min(elections * electionNanos, WAIT_NANOS_MAX);
        }
    }

    /**
     * Where the Raft log is stored and how much of it is kept.
     *
     * @param snapshotCount entries between two snapshots
     * @param snapshotsMax snapshot files to keep
     * @param catchupEntries applied entries to keep for slow followers
     * @param walsMax segment files to keep
     * @param logBytesMax maximum size of the in-memory log; older entries are read back from disk
     */
    public record Log(
            Path walDir, long snapshotCount, int snapshotsMax, long catchupEntries, int walsMax, long logBytesMax) {}

    /**
     * Where the database is stored, how large it may grow and how fast it is compacted.
     *
     * @param quotaBytes database size limit, negative for none
     * @param compactionBatch revisions that a compaction scans between two pauses
     */
    public record Storage(Path dataDir, long quotaBytes, int compactionBatch, long compactionPauseNanos) {}

    /**
     * How entries are admitted and applied.
     *
     * @param slowNanos a request that takes longer is logged
     * @param favoursRevocations whether lease revocations are accepted at up to twice the usual apply lag
     * @param tokenTtlNanos how long an unused simple token stays valid
     */
    public record Apply(long slowNanos, boolean favoursRevocations, long tokenTtlNanos) {}
}
