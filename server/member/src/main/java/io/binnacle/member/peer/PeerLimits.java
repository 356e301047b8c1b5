package io.binnacle.member.peer;

import java.util.concurrent.TimeUnit;

/**
 * Times and bounds of the transport, in nanoseconds and bytes. The defaults are etcd's where it has them.
 *
 * @param connectNanos how long a connection may take to stand
 * @param silenceNanos after how long without a byte a stream is given up, and without taking one too
 * @param heartbeatNanos how often an attached stream says that it is alive
 * @param redialNanos at most one attempt for each stream in this time
 * @param postNanos how long the answer to a posted message may take
 * @param snapshotStallNanos how long a snapshot may make no progress
 * @param snapshotAnswerNanos how long the receiver may take to answer once it has all of a snapshot
 * @param snapshotBytesPerSecond at most this fast is a snapshot sent
 */
public record PeerLimits(
        long connectNanos,
        long silenceNanos,
        long heartbeatNanos,
        long redialNanos,
        long postNanos,
        long snapshotStallNanos,
        long snapshotAnswerNanos,
        long snapshotBytesPerSecond) {

    /** Messages that wait for one stream. */
    static final int STREAM_MESSAGES_MAX = 4096;
    /** Data of entries that waits for one stream, in bytes; it may have left the log's memory already. */
    static final long STREAM_BYTES_MAX = 64L << 20;
    /** Messages that wait to be posted to one member. */
    static final int PIPELINE_MESSAGES_MAX = 64;
    /** Posts to one member that are under way. */
    static final int PIPELINE_POSTS_MAX = 4;

    /**
     * The usual ones for an election timeout: dialling may take 1 s more than it.
     *
     * @param silence after how long without a byte a stream is given up; heartbeats come three times as often
     */
    public static PeerLimits of(long electionNanos, long silence) {
        long second = TimeUnit.SECONDS.toNanos(1);
        return new PeerLimits(
                second + electionNanos,
                silence,
                silence / 3,
                second / 10,
                10 * second,
                30 * second,
                300 * second,
                1L << 30);
    }
}
