package io.binnacle.client.diagnosis;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a member that come from its metrics, since the status call lacks them.
 *
 * @param time when they were read, by the observer's clock
 * @param damagedCopyBytes the size of the old database that a repair has kept; 0 for none
 * @param logSyncs since the member started
 * @param damaged whether it knows that its database is damaged
 * @param hashMismatch whether its last comparison of hashes found a difference
 * @param outvoted whether it knows that a majority has other data
 * @param unexpectedErrors whether it has met one in the last hour
 * @param descriptorsPercent how many of its file descriptors are in use
 * @param indexPercent how much of the memory for its keys and leases is in use; 0 for etcd, which has no limit
 * @param residentBytes the memory that its process holds, with the cached pages of its database; 0 if it does not say
 * @param connectedPeers the ids of the members that it is connected to
 * @param receivers the ids of the members that it is sending its database to
 * @param staleAuthorities the CA files that it cannot read any more
 * @param volume that of its data directory; null if it does not say, as etcd
 * @param joinsNeedRoot whether it is a pod that would refuse another pod's request to join
 * @param auditDrops the audit records that it has lost since its start
 */
public record MemberMetrics(
        Instant time,
        long damagedCopyBytes,
        Timing logSyncs,
        boolean diskStalled,
        boolean damaged,
        boolean hashMismatch,
        boolean outvoted,
        boolean unexpectedErrors,
        long descriptorsPercent,
        long indexPercent,
        long residentBytes,
        Set<Long> connectedPeers,
        Set<Long> receivers,
        List<String> staleAuthorities,
        @Nullable Volume volume,
        boolean joinsNeedRoot,
        long auditDrops,
        Pages pages) {

    /**
     * What it knows of its database's pages.
     *
     * @param damaged whether it has met one that is
     * @param unsummedBytes the size of those that have no checksum yet; 0 for etcd, which does not say
     */
    public record Pages(boolean damaged, long unsummedBytes) {}

    /** The room on a file system. */
    public record Volume(long freeBytes, long sizeBytes) {}

    /** Whether the member currently turns gRPC clients away. */
    public boolean shedsClients() {
        return diskStalled || damaged;
    }

    /** How often something was done, and how long it took in all. */
    public record Timing(long count, double seconds) {}

    public MemberMetrics {
        connectedPeers = Set.copyOf(connectedPeers);
        receivers = Set.copyOf(receivers);
        staleAuthorities = List.copyOf(staleAuthorities);
    }
}
