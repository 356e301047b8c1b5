package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;

/**
 * etcd's CompactionRequest.
 *
 * @param revision the revision to compact at
 * @param physical whether to respond only after the space is freed
 */
public record Compaction(long revision, boolean physical) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Compaction decode(Bytes message) {
        return new Compaction(ProtoFields.number(message, 1), ProtoFields.number(message, 2) != 0);
    }

    /** Writes the fields in ascending order, omitting zero values. */
    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.unlessZero(1, revision);
        to.unlessFalse(2, physical);
        return to.toBytes();
    }
}
