package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot as held by Raft and in {@code .snap} files: raftpb.Snapshot. The database itself is transferred and stored
 * alongside it.
 *
 * @param data the membership document that 3.6 reads; null if absent
 * @param metadata the snapshot's position in the log; always written
 */
public record Snapshot(@Nullable Bytes data, SnapshotMetadata metadata) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Snapshot decode(Bytes message) {
        Bytes metadata = Objects.requireNonNullElse(ProtoFields.message(message, 2), Bytes.EMPTY);
        return new Snapshot(ProtoFields.optionalBytes(message, 1), SnapshotMetadata.decode(metadata));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        if (data != null) to.bytesField(1, data);
        to.bytesField(2, metadata.encoded());
        return to.toBytes();
    }
}
