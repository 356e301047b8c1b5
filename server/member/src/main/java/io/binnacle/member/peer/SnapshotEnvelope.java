package io.binnacle.member.peer;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import org.jspecify.annotations.Nullable;

/**
 * What stands before the database in the body of a snapshot's transfer: {@code u64 length | message}, big-endian. Reads
 * it piece by piece; one thread at a time.
 */
final class SnapshotEnvelope {

    /** The longest message that is taken, in bytes; etcd's own bound. */
    private static final long MESSAGE_BYTES_MAX = 64L << 20;

    private final Gather gather = new Gather();
    private int length = -1;
    private @Nullable Message message;

    /** The envelope of a message. */
    static Bytes of(Message message) {
        ProtoWriter writer = new ProtoWriter(256);
        new MessageEncoder().encode(message, writer);
        return writer.take();
    }

    /**
     * Takes the next bytes.
     *
     * @return the bytes behind the envelope, once it is complete; null before
     * @throws BadFrame if this is no envelope
     */
    @Nullable
    Bytes feed(Bytes bytes) throws BadFrame {
        if (message != null) return bytes;
        gather.give(bytes);
        if (length < 0) {
            if (!gather.has(Long.BYTES)) return null;
            length = MessageDecoder.bounded(gather.takeNumber(), MESSAGE_BYTES_MAX);
        }
        if (!gather.has(length)) return null;
        Message decoded = RaftMessages.decode(gather.take(length));
        if (decoded == null) throw new BadFrame("a message of an unknown type");
        message = decoded;
        return gather.rest();
    }

    /** The message, once it is complete. */
    @Nullable
    Message message() {
        return message;
    }

    /** Bytes of the message, once its length is known. */
    int messageBytes() {
        return length;
    }
}
