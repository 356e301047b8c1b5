package io.binnacle.member.consensus;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A member's configuration. Durations and sizes carry their unit in the name.
 *
 * @param initialCluster the initial members' peer URLs, keyed by name; used only if there is no log yet
 * @param forceNewCluster whether to keep the data and continue as the cluster's only member
 * @param logBytesMax maximum size of the in-memory log; older entries are read back from disk
 * @param quotaBytes database size limit, negative for none
 */
public record MemberSetup(
        String name,
        Path dataDir,
        Path walDir,
        Map<String, List<String>> initialCluster,
        String initialClusterToken,
        boolean joinsExisting,
        List<String> advertisePeerUrls,
        List<String> advertiseClientUrls,
        long tickNanos,
        int electionTicks,
        boolean preVote,
        boolean tickAdvance,
        long requestTimeoutNanos,
        long snapshotCount,
        long catchupEntries,
        int snapshotsMax,
        int walsMax,
        long quotaBytes,
        int compactionBatch,
        long compactionPauseNanos,
        int learnersMax,
        boolean forceNewCluster,
        long logBytesMax) {

    /** An election timeout in nanoseconds. */
    public long electionNanos() {
        return tickNanos * electionTicks;
    }
}
