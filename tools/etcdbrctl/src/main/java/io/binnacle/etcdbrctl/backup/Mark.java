package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's state at the end of a period, which is stored once the watch has caught up with it.
 *
 * @param revision covers all that was acknowledged before {@code asOf}, and the effects of everything noted here
 * @param asOf when the member was asked
 * @param leases the leases that came and went
 * @param compactRevision the cluster's compact revision
 * @param clusterId the cluster that was asked
 * @param voters the number of voting members
 * @param hash a hash to verify against, or null
 * @param ticket the newest request that this serves, or 0
 */
record Mark(
        long revision,
        Instant asOf,
        LeaseLedger.News leases,
        long compactRevision,
        long clusterId,
        int voters,
        @Nullable LiveHash hash,
        long ticket) {}
