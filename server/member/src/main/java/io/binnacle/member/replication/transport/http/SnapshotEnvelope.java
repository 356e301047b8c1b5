package io.binnacle.member.replication.transport.http;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import org.jspecify.annotations.Nullable;

/**
 * The header that precedes the database in a snapshot transfer: {@code u64 length | message}, big-endian. Parsed
 * incrementally; use from one thread at a time.
 */
final class SnapshotEnvelope {

    /** Maximum message size in bytes, as in etcd. */
    private static final long MESSAGE_BYTES_MAX = 64L << 20;

    private final Gather gather = new Gather();
    private int length;
    private @Nullable Message message;

    /** Encodes the envelope for a message. */
    static Bytes of(Message message) {
        ProtoWriter writer = new ProtoWriter(256);
        new MessageEncoder().encode(message, writer);
        return writer.take();
    }

    /**
     * Consumes the next chunk.
     *
     * @return the bytes after the envelope, or null while it is incomplete
     * @throws BadFrame if the envelope is malformed
     */
    @Nullable
    Bytes feed(Bytes bytes) throws BadFrame {
        if (message != null) return bytes;
        gather.give(bytes);
        Bytes encoded = gather.takeSized(MESSAGE_BYTES_MAX);
        if (encoded == null) return null;
        length = encoded.length();
        Message decoded = MessageCodec.decode(encoded);
        if (decoded == null) throw new BadFrame("unknown message type");
        message = decoded;
        return gather.rest();
    }

    /** The message, once it is complete. */
    @Nullable
    Message message() {
        return message;
    }

    /** The message size in bytes, once it is complete. */
    int messageBytes() {
        return length;
    }
}
