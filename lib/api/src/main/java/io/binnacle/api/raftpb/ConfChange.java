package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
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

    private static final int ID = 1 << 3 | Wire.VARINT;
    private static final int TYPE = 2 << 3 | Wire.VARINT;
    private static final int NODE_ID = 3 << 3 | Wire.VARINT;
    private static final int CONTEXT = 4 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static ConfChange decode(Bytes message) {
        long id = 0;
        int type = 0;
        long nodeId = 0;
        @Nullable Bytes context = null;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case ID -> id = reader.varint();
                case TYPE -> type = (int) reader.varint();
                case NODE_ID -> nodeId = reader.varint();
                case CONTEXT -> context = reader.bytes();
                default -> reader.skip(tag);
            }
        }
        return new ConfChange(id, type, nodeId, context);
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
