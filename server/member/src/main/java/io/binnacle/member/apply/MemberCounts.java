package io.binnacle.member.apply;

import io.binnacle.base.Histogram;
import io.binnacle.mvcc.StoreCounts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * What a member has done since its process began, for its metrics. Everything here is counted where it happens and read
 * at a scrape; it takes no part in what the member does. Safe for all threads; durations are in seconds.
 */
public final class MemberCounts {

    /** An alarm of a member, by the type's number. */
    public record AlarmOf(int type, long member) {}

    /** What the store has done. */
    public final StoreCounts store = new StoreCounts();
    /** Leases granted. */
    public final LongAdder leasesGranted = new LongAdder();
    /** Leases ended, for whatever reason. */
    public final LongAdder leasesRevoked = new LongAdder();
    /** Leases renewed while this member led. */
    public final LongAdder leasesRenewed = new LongAdder();
    /** Leases that this member, as leader, had revoked since they ran out. */
    public final LongAdder leasesExpired = new LongAdder();
    /** Times to live as asked for, in seconds. */
    public final Histogram leaseTtls = Histogram.doubling(1, 24);
    /** Activations less deactivations of each alarm. */
    public final Map<AlarmOf, LongAdder> alarms = new ConcurrentHashMap<>();
    /** Carrying out entries. */
    public final KindDurations applied = new KindDurations(() -> Histogram.doubling(0.0001, 20));
    /** Requests of this member through the log, from proposal to answer. */
    public final KindDurations proposed = new KindDurations(() -> Histogram.doubling(0.001, 14));
    /** Ranges asked for, the wait for the others included, by failure (0) and success (1). */
    public final Histogram[] ranges = pair(14, 0.001);
    /** Transactions that only read, likewise. */
    public final Histogram[] readTxns = pair(14, 0.001);
    /** Ranges as the store carried them out, by failure (0) and success (1). */
    public final Histogram[] storeRanges = pair(20, 0.0001);
    /** What took longer than is expected, to apply or to read. */
    public final LongAdder slowApplies = new LongAdder();
    /** Rounds for linearizable reads that got no answer in time, or a late one. */
    public final LongAdder slowReadIndexes = new LongAdder();
    /** Rounds for linearizable reads that failed. */
    public final LongAdder failedReadIndexes = new LongAdder();
    /** Proposals that failed or were given up. */
    public final LongAdder failedProposals = new LongAdder();
    /** Heartbeats that this member, as leader, sent too late. */
    public final LongAdder lateHeartbeats = new LongAdder();
    /** Watch streams that ended since what came in could not be read. */
    public final LongAdder watchReceiveFailures = new LongAdder();
    /** Keep-alive streams likewise. */
    public final LongAdder keepAliveReceiveFailures = new LongAdder();
    /** Hashes of whole databases. */
    public final Histogram hashes = Histogram.doubling(0.01, 15);
    /** Hashes of the keys at a revision. */
    public final Histogram keyHashes = Histogram.doubling(0.01, 15);
    /** How long databases were held for a transfer or a client. */
    public final Histogram snapshots = Histogram.doubling(0.01, 17);
    /** Encodings of {@code .snap} files. */
    public final Histogram snapEncodings = Histogram.doubling(0.001, 14);
    /** Encodings and writes of {@code .snap} files. */
    public final Histogram snapSaves = Histogram.doubling(0.001, 14);

    private static Histogram[] pair(int count, double first) {
        return new Histogram[] {Histogram.doubling(first, count), Histogram.doubling(first, count)};
    }

    void alarmed(int type, long member, int change) {
        alarms.computeIfAbsent(new AlarmOf(type, member), same -> new LongAdder())
                .add(change);
    }
}
