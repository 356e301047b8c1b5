package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;

/**
 * The Raft state a member must persist: raftpb.HardState. All three fields are always written.
 *
 * @param term the term, unsigned
 * @param vote the member voted for in this term, unsigned; 0 for none
 * @param commit the last index known to be committed, unsigned
 */
public record HardState(long term, long vote, long commit) {

    private static final int TERM = 1 << 3 | Wire.VARINT;
    private static final int VOTE = 2 << 3 | Wire.VARINT;
    private static final int COMMIT = 3 << 3 | Wire.VARINT;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static HardState decode(Bytes message) {
        long term = 0;
        long vote = 0;
        long commit = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case TERM -> term = reader.varint();
                case VOTE -> vote = reader.varint();
                case COMMIT -> commit = reader.varint();
                default -> reader.skip(tag);
            }
        }
        return new HardState(term, vote, commit);
    }

    public void encode(ProtoWriter to) {
        to.varintField(1, term);
        to.varintField(2, vote);
        to.varintField(3, commit);
    }

    public Bytes encoded() {
        ProtoWriter writer = new ProtoWriter();
        encode(writer);
        return writer.toBytes();
    }
}
