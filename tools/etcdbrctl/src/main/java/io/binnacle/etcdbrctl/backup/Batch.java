package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.archive.journal.Observation;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of the journal.
 *
 * @param delta whole revisions; null if the cluster was idle
 * @param revision the last revision that the backup has with this step
 * @param seen what is recorded beside the changes
 * @param mark null if the period has not ended
 */
record Batch(
        @Nullable DeltaWriter delta,
        long revision,
        Observation seen,
        @Nullable Mark mark) implements Closeable {
    /**
     * The cluster's state at the end of a period, which is stored once the watch has caught up with it.
     *
     * @param revision covers all that was acknowledged before {@code asOf}, and the effects of everything noted here
     * @param asOf when the member was asked
     * @param leases the leases that came and went
     * @param authState that of users and roles if it is new to the session, or else 0
     * @param clusterId the cluster that was asked
     * @param hash a hash to verify against, or null
     * @param ticket the newest request that this serves, or 0
     */
    record Mark(
            long revision,
            Instant asOf,
            LeaseLedger.Update leases,
            long compactRevision,
            long authState,
            long clusterId,
            List<MemberConnection.Voter> voters,
            @Nullable LiveHash hash,
            long ticket) {}

    /** Without the changes that a base at this revision holds. The caller closes both batches. */
    Batch after(long baseRevision, Context context) throws IOException {
        if (delta == null || delta.first() > baseRevision) return this;
        DeltaWriter rest = revision > baseRevision ? delta.after(baseRevision, context.scratch()) : null;
        return new Batch(rest, revision, seen, mark);
    }

    long rawBytes() {
        return delta == null ? 0 : delta.rawBytes();
    }

    @Override
    public void close() throws IOException {
        if (delta != null) delta.close();
    }
}
