package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.catalog.Plan;
import io.binnacle.restore.Rewrite;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The outcome of a restore.
 *
 * @param plan the objects that were read
 * @param revision the revision that came back
 * @param time when the backup saw it, at the latest
 * @param bump how far it was raised
 * @param written the new database
 * @param clusterId the new cluster's id, unsigned
 * @param quarantines where old data was moved
 */
public record Restored(
        Plan plan,
        long revision,
        Instant time,
        long bump,
        Rewrite.Result written,
        long clusterId,
        List<Path> quarantines) {
    /** The revision that the members start at. */
    public long startRevision() {
        return written.facts().revision();
    }
}
