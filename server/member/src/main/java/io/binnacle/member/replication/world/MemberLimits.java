package io.binnacle.member.replication.world;

import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.raft.RaftLimits;

/**
 * Limits that a member reaches only under heavy load; the simulator lowers them.
 *
 * @param store the store's limits
 * @param raft the core's limits
 * @param logBatches maximum batches queued for the log writer
 * @param logBytes maximum bytes in those batches, which the last one may exceed
 * @param inboxBytes maximum bytes of the appends that peers have sent and the core has not taken
 * @param forwardedBytes the same for their proposals
 * @param applyLag maximum entries by which apply may trail commit before new requests are rejected, as in etcd
 * @param catchupBytes the log retained for a member receiving a snapshot is limited to this plus twice the database
 *     size; beyond that, another snapshot is faster and the transfer is aborted
 * @param indexBytes the most that the member's key index and that of a received database may take together
 * @param turnMessages maximum peer messages that the core takes before it checks for ticks again. It takes four times
 *     as many proposals, which the log writer makes durable in one duty cycle
 * @param waitingCalls maximum proposals that wait for a leader; twice as many reads may wait for their round. Further
 *     ones are rejected
 */
public record MemberLimits(
        StoreLimits store,
        RaftLimits raft,
        int logBatches,
        long logBytes,
        long inboxBytes,
        long forwardedBytes,
        long applyLag,
        long catchupBytes,
        long indexBytes,
        int turnMessages,
        int waitingCalls) {

    /** The production limits. */
    public static final MemberLimits DEFAULT = new MemberLimits(
            StoreLimits.DEFAULT,
            RaftLimits.etcd().withInflightBytes(HeapShares.PROCESS.inflightBytes()),
            4096,
            HeapShares.PROCESS.appendBytes(),
            HeapShares.PROCESS.peerInboxBytes(),
            HeapShares.PROCESS.peerBurstBytes(),
            5000,
            1L << 30,
            HeapShares.PROCESS.indexBytes(),
            1024,
            1 << 16);

    /** Checks that the limits allow progress. */
    public MemberLimits {
        Check.that(logBatches >= 4 && logBytes > 0 && applyLag > 0 && catchupBytes >= 0, "invalid member limits");
        Check.that(turnMessages > 0 && waitingCalls > 0, "invalid member limits");
    }
}
