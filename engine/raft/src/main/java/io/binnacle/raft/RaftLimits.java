package io.binnacle.raft;

/**
 * Size limits. Encoded bytes refer to raftpb.Entry. At least one entry is always allowed.
 *
 * @param messageBytesMax encoded bytes of entries per append
 * @param applyingBytesMax encoded bytes of committed entries handed out but not yet acknowledged as applied
 * @param inflightMessagesMax in-flight appends per follower
 * @param inflightBytesMax in-flight data bytes per follower
 */
public record RaftLimits(long messageBytesMax, long applyingBytesMax, int inflightMessagesMax, long inflightBytesMax) {

    public static final long UNLIMITED = Long.MAX_VALUE;

    /** Checks that every limit allows progress. */
    public RaftLimits {
        if (messageBytesMax < 0 || applyingBytesMax <= 0 || inflightMessagesMax <= 0) {
            throw new IllegalArgumentException("limits must be positive");
        }
        if (inflightBytesMax < messageBytesMax) {
            throw new IllegalArgumentException(
                    "in-flight bytes " + inflightBytesMax + " < one message " + messageBytesMax);
        }
    }

    /** etcd's settings: 1 MiB per message and per apply batch, and 512 messages in flight. */
    public static RaftLimits etcd() {
        return new RaftLimits(1 << 20, 1 << 20, 512, UNLIMITED);
    }

    /** The same limits with this many bytes in flight per follower, or one message if that is more. */
    public RaftLimits withInflightBytes(long bytes) {
        return new RaftLimits(messageBytesMax, applyingBytesMax, inflightMessagesMax, Math.max(bytes, messageBytesMax));
    }
}
