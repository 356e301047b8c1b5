package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The WAL record that marks a snapshot: walpb.Snapshot. Index and term are always written.
 *
 * @param index the last index it covers, unsigned; 0 in the first record of a log
 * @param term that entry's term, unsigned
 * @param confState the membership at that index; null only if the index is 0
 */
public record WalSnapshot(long index, long term, @Nullable ConfState confState) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static WalSnapshot decode(Bytes message) {
        return new WalSnapshot(
                ProtoFields.number(message, 1), ProtoFields.number(message, 2), ConfState.in(message, 3));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.varintField(1, index);
        to.varintField(2, term);
        if (confState != null) to.bytesField(3, confState.encoded());
        return to.toBytes();
    }
}
