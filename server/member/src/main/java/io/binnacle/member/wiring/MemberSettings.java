package io.binnacle.member.wiring;

import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.mvcc.watch.WatchLimits;

/** Everything that can be set on a member. As in {@link MemberSetup}, adjacent components never have one type. */
public record MemberSettings(MemberSetup setup, Calls calls, Auth auth, Duties duties) {

    /**
     * The limits of clients' calls.
     *
     * @param slowNanos a unary call that takes longer is logged
     * @param watchProgressNanos the interval between a watcher's progress notifications
     * @param loopKeysMax reads of up to this many keys stay on the event loops
     * @param defragmentationPausesHealth whether the health service reports "not serving" during a defragmentation
     */
    public record Calls(
            int requestBytesMax,
            long slowNanos,
            int txnOpsMax,
            long watchProgressNanos,
            WatchLimits watchLimits,
            int loopKeysMax,
            boolean defragmentationPausesHealth) {}

    /**
     * How callers are identified.
     *
     * @param certificatesName whether a verified client certificate identifies a user
     * @param hashersMax how many passwords may be hashed at a time
     * @param certificatesNeeded whether only clients with a verified certificate are served
     * @param rootPassword with which a new cluster enables authentication; empty for none
     */
    public record Auth(
            TokenScheme tokens,
            int bcryptCost,
            boolean certificatesName,
            int hashersMax,
            boolean certificatesNeeded,
            String rootPassword) {}

    /**
     * What the member does for its cluster.
     *
     * @param downgradeCheckNanos the interval between checks for a completed downgrade, 0 for none
     * @param strictReconfiguration whether to refuse membership changes that endanger the quorum
     * @param keysCheckNanos the interval between comparisons of all keys, 0 for none
     * @param compactionsCheckNanos the interval between comparisons of the compactions' hashes, 0 for none
     */
    public record Duties(
            long downgradeCheckNanos,
            boolean strictReconfiguration,
            long keysCheckNanos,
            CompactionPolicy compaction,
            long compactionsCheckNanos) {}
}
