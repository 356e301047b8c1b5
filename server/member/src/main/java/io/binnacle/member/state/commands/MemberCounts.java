package io.binnacle.member.state.commands;

import io.binnacle.base.Histogram;
import io.binnacle.mvcc.StoreCounts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * A member's metrics since process start. Values are updated where events occur and read on a scrape; they never affect
 * the member's behaviour. Thread-safe. Durations are in seconds.
 */
public final class MemberCounts {

    /** Clients may name any alarm, so only this many are counted. */
    private static final int ALARMS_MAX = 1000;

    /** Identifies an alarm by type number and member. */
    public record AlarmOf(int type, long member) {}

    /** The store's metrics. */
    public final StoreCounts store = new StoreCounts();
    /** Leases granted. */
    public final LongAdder leasesGranted = new LongAdder();
    /** Leases ended, for whatever reason. */
    public final LongAdder leasesRevoked = new LongAdder();
    /** Leases renewed while this member was leader. */
    public final LongAdder leasesRenewed = new LongAdder();
    /** Leases that this member revoked as leader because they expired. */
    public final LongAdder leasesExpired = new LongAdder();
    /** Granted TTLs in seconds, after short ones are raised to the minimum. */
    public final Histogram leaseTtls = Histogram.doubling(1, 24);
    /** Activations minus deactivations for each alarm. */
    public final Map<AlarmOf, LongAdder> alarms = new ConcurrentHashMap<>();
    /** Time taken to apply entries. */
    public final KindDurations applied = new KindDurations(() -> Histogram.doubling(0.0001, 20));
    /** Latency of this member's requests that go through the log, from proposal to response. */
    public final KindDurations proposed = new KindDurations(() -> Histogram.doubling(0.001, 14));
    /** Range request latency, including the wait for other members, indexed by failure (0) and success (1). */
    public final Histogram[] ranges = pair(14, 0.001);
    /** Read-only transaction latency, measured and indexed in the same way. */
    public final Histogram[] readTxns = pair(14, 0.001);
    /** Range execution time in the store, indexed by failure (0) and success (1). */
    public final Histogram[] storeRanges = pair(20, 0.0001);
    /** Applies and reads that took longer than expected. */
    public final LongAdder slowApplies = new LongAdder();
    /** Linearizable read rounds that timed out or got a late response. */
    public final LongAdder slowReadIndexes = new LongAdder();
    /** Linearizable read rounds that failed. */
    public final LongAdder failedReadIndexes = new LongAdder();
    /** Proposals that failed or were abandoned. */
    public final LongAdder failedProposals = new LongAdder();
    /** Heartbeats that this member, as leader, sent too late. */
    public final LongAdder lateHeartbeats = new LongAdder();
    /** Transfers of leadership that this member began because of its disk. */
    public final LongAdder slowDiskTransfers = new LongAdder();
    /** Writes that waited before they were proposed. */
    public final LongAdder heldWrites = new LongAdder();
    /** Writes that were refused because of their prefix. */
    public final LongAdder prefixRefusals = new LongAdder();
    /** Watch streams that ended because an incoming message could not be read. */
    public final LongAdder watchReceiveFailures = new LongAdder();
    /** Keep-alive streams that ended for the same reason. */
    public final LongAdder keepAliveReceiveFailures = new LongAdder();
    /** Time taken to hash the whole database. */
    public final Histogram hashes = Histogram.doubling(0.01, 15);
    /** Time taken to hash the keys at a revision. */
    public final Histogram keyHashes = Histogram.doubling(0.01, 15);
    /** How long database snapshots were held for a transfer or a client. */
    public final Histogram snapshots = Histogram.doubling(0.01, 17);
    /** Time taken to encode {@code .snap} files. */
    public final Histogram snapEncodings = Histogram.doubling(0.001, 14);
    /** Time taken to encode and write {@code .snap} files. */
    public final Histogram snapSaves = Histogram.doubling(0.001, 14);

    private static Histogram[] pair(int count, double first) {
        return new Histogram[] {Histogram.doubling(first, count), Histogram.doubling(first, count)};
    }

    void alarmed(int type, long member, int change) {
        AlarmOf alarm = new AlarmOf(type, member);
        if (alarms.size() >= ALARMS_MAX && !alarms.containsKey(alarm)) return;
        alarms.computeIfAbsent(alarm, same -> new LongAdder()).add(change);
    }
}
