package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A single-member configuration change: raftpb.ConfChange. The type and member are always written; the ID is omitted if
 * 0.
 *
 * @param id the unsigned ID the proposer waits on; 0 if no caller is waiting
 * @param type 0 add voter, 1 remove, 2 update, 3 add learner
 * @param nodeId the member ID, unsigned; 0 makes the change a no-op
 * @param context etcd's JSON description of the member; null if absent
 */
public record ConfChange(
        long id, int type, long nodeId, @Nullable Bytes context) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static ConfChange decode(Bytes message) {
        return new ConfChange(
                ProtoFields.number(message, 1),
                (int) ProtoFields.number(message, 2),
                ProtoFields.number(message, 3),
                ProtoFields.optionalBytes(message, 4));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.unlessZero(1, id);
        to.varintField(2, type);
        to.varintField(3, nodeId);
        if (context != null) to.bytesField(4, context);
        return to.toBytes();
    }
}
