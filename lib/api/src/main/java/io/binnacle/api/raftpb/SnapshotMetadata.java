package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot's position in the log: raftpb.SnapshotMetadata. Index and term are always written.
 *
 * @param confState the membership as of the snapshot; null in a message that carries no snapshot
 * @param index the last index it covers, unsigned
 * @param term that entry's term, unsigned
 */
public record SnapshotMetadata(@Nullable ConfState confState, long index, long term) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static SnapshotMetadata decode(Bytes message) {
        return new SnapshotMetadata(
                ConfState.in(message, 1), ProtoFields.number(message, 2), ProtoFields.number(message, 3));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        if (confState != null) to.bytesField(1, confState.encoded());
        to.varintField(2, index);
        to.varintField(3, term);
        return to.toBytes();
    }
}
