package io.binnacle.etcdbrctl.restore;

import io.binnacle.io.DataLayout;
import io.binnacle.restore.Once;
import io.binnacle.toolkit.restore.LeasePolicy;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where and how to restore.
 *
 * @param walDir the member's log directory, or null for the usual one
 * @param initialCluster the new cluster, as {@code name=url,name=url}; empty for the voters in the backup
 * @param token the new cluster's token
 * @param peerUrls the member's peer URLs, separated by commas; empty for those that the cluster lists
 * @param replayDir where to replay; null for inside the data directory
 * @param fetchers the number of parallel downloads
 * @param skipHashCheck whether to accept a base with a wrong checksum or none
 * @param quotaBytes the new cluster's quota, or 0 if it was not given
 * @param bump how to raise the revision
 * @param leases what becomes of leases
 * @param once the restore's name, if it has one
 * @param claim what the store is to make of the new cluster
 */
public record RestoreSettings(
        Path dataDir,
        @Nullable Path walDir,
        String name,
        String initialCluster,
        String token,
        String peerUrls,
        @Nullable Path replayDir,
        int fetchers,
        boolean skipHashCheck,
        long quotaBytes,
        Bump bump,
        LeasePolicy leases,
        Once once,
        Claim claim) {

    /** Where the member's log is, whether or not that was given. */
    public Path wal() {
        return Objects.requireNonNullElse(walDir, dataDir.resolve(DataLayout.WAL));
    }

    /** How the restored cluster stands to the store. */
    public enum Claim {
        /** No journal knows where it comes from, so it keeps the id that its flags imply. */
        NONE,
        /** Its id shows where it comes from. */
        DESCENDS,
        /** Its member restores itself, so it follows the main timeline if it comes from there. */
        SUCCEEDS,
        /** It is also accepted as the main cluster. */
        REPLACES
    }

    /** How to raise the revision. A raised revision is always marked compacted. */
    public sealed interface Bump {
        /** Past every revision that the archive knows of. */
        record PastAll() implements Bump {}

        /** By this many revisions, which may be none. */
        record By(long revisions) implements Bump {}
    }
}
