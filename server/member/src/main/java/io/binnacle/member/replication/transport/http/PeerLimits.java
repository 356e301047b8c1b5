package io.binnacle.member.replication.transport.http;

import java.util.concurrent.TimeUnit;

/**
 * Transport timeouts and limits, in nanoseconds and bytes. The defaults match etcd's where it has equivalents.
 *
 * @param connectNanos connect timeout
 * @param silenceNanos how long a stream may go without delivering or accepting a byte before it is closed
 * @param heartbeatNanos heartbeat interval on an attached stream
 * @param redialNanos minimum interval between dial attempts, per stream
 * @param postNanos response timeout for a posted message
 * @param snapshotStallNanos how long a snapshot transfer may stall
 * @param snapshotAnswerNanos response timeout once the receiver has the whole snapshot
 * @param snapshotBytesPerSecond rate limit for sending a snapshot
 * @param snapshotPieceBytes how much of a database is read and sent at once; its receiver's limits are multiples of it
 */
public record PeerLimits(
        long connectNanos,
        long silenceNanos,
        long heartbeatNanos,
        long redialNanos,
        long postNanos,
        long snapshotStallNanos,
        long snapshotAnswerNanos,
        long snapshotBytesPerSecond,
        int snapshotPieceBytes) {

    /** The default size of a piece of a database. */
    public static final int PIECE_BYTES = 1 << 20;

    /** Maximum queued messages per stream. */
    static final int STREAM_MESSAGES_MAX = 4096;
    /** Maximum queued entry data per stream, in bytes. The in-memory log may already have evicted these entries. */
    static final long STREAM_BYTES_MAX = 64L << 20;
    /** Maximum messages queued for posting to one member. Proposals have as many places again. */
    static final int PIPELINE_MESSAGES_MAX = 64;
    /** Maximum in-flight posts to one member. */
    static final int PIPELINE_POSTS_MAX = 4;

    /**
     * The default limits for an election timeout. The connect timeout is the election timeout plus 1 s.
     *
     * @param silence the stream idle timeout; heartbeats are sent at a third of this interval
     */
    public static PeerLimits of(long electionNanos, long silence) {
        return of(electionNanos, silence, PIECE_BYTES);
    }

    /** The default limits, with another size for the pieces of a database. */
    public static PeerLimits of(long electionNanos, long silence, int snapshotPieceBytes) {
        long second = TimeUnit.SECONDS.toNanos(1);
        return new PeerLimits(
                second + electionNanos,
                silence,
                silence / 3,
                second / 10,
                10 * second,
                30 * second,
                300 * second,
                1L << 30,
                snapshotPieceBytes);
    }
}
