package io.binnacle.mvcc.watch;

import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;

/**
 * Limits for the watch subsystem.
 *
 * @param queueBatches batches that may be queued between the apply thread and a shard
 * @param queueBytes record bytes in those batches; one batch is always accepted
 * @param recentBatches batches that a shard caches for watchers that are slightly behind
 * @param recentBytes record bytes in those batches
 * @param waitingResponses event responses that a stream buffers while its client is not reading
 * @param waitingBytes bytes of those responses, which the last may exceed
 * @param roundWatchers watchers served by one catch-up round
 * @param roundRecords records a round reads before stopping at the next revision boundary
 * @param roundBytes the same in bytes, of records or of previous pairs
 * @param responseRevisions revisions per response for a watcher that is catching up
 * @param fragmentBytes responses of at least this size are split for watchers that request fragments
 * @param turnSteps responses and batches a shard processes before yielding its loop
 * @param responseBytes a watcher that does not accept fragments is cancelled if a streamed response would be larger
 * @param previousBytes bytes of previous pairs that a shard reads for one batch; watchers that need more catch up from
 *     the store
 */
public record WatchLimits(
        int queueBatches,
        long queueBytes,
        int recentBatches,
        long recentBytes,
        int waitingResponses,
        long waitingBytes,
        int roundWatchers,
        int roundRecords,
        long roundBytes,
        int responseRevisions,
        int fragmentBytes,
        int turnSteps,
        int responseBytes,
        long previousBytes) {

    /** Where a response of several revisions is cut: half of what gRPC clients accept by default. */
    static final int RESPONSE_BYTES_MAX = 2 << 20;

    public WatchLimits {
        Check.that(queueBatches > 1 && recentBatches > 0 && roundWatchers > 0, "watch limits are too small");
        Check.that(
                roundRecords > 0 && responseRevisions > 0 && fragmentBytes > 0 && turnSteps > 0,
                "watch limits are too small");
    }

    /** What a round reads for one stream: by default a whole response, so that a shorter one is not cut. */
    long readBytes() {
        return 2 * waitingBytes;
    }

    /**
     * The limits for an unlimited heap; see {@link #within}.
     *
     * @param fragmentBytes {@code --max-request-bytes} plus the transport's extra allowance
     */
    public static WatchLimits defaults(int fragmentBytes) {
        return new WatchLimits(
                1024,
                32 << 20,
                256,
                4 << 20,
                128,
                RESPONSE_BYTES_MAX / 2,
                512,
                10_000,
                8 << 20,
                1000,
                fragmentBytes,
                512,
                Integer.MAX_VALUE,
                Long.MAX_VALUE);
    }

    /**
     * The same limits, lowered to fit a heap. A round's response holds its records and as much again in previous pairs,
     * and several such responses must fit {@link HeapShares#bufferBytes}, or their connections are closed. All
     * shards may read previous pairs at once.
     */
    public WatchLimits within(HeapShares heap, int shards) {
        return new WatchLimits(
                queueBatches,
                queueBytes,
                recentBatches,
                recentBytes,
                waitingResponses,
                waitingBytes,
                roundWatchers,
                roundRecords,
                Math.min(roundBytes, heap.bufferBytes() / 32),
                responseRevisions,
                fragmentBytes,
                turnSteps,
                responseBytes,
                Math.min(previousBytes, heap.bufferBytes() / 4 / shards));
    }
}
