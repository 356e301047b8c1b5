package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the replicated log: raftpb.Entry.
 *
 * @param type 0 normal, 1 configuration change, 2 configuration change version 2
 * @param typeSet whether the type is written even when 0, which distinguishes normal proposals of 3.7 from those of 3.6
 * @param term the term it was created in, unsigned; 0 and omitted in a proposal being forwarded to the leader
 * @param index the log index, unsigned; 0 and omitted in a proposal being forwarded to the leader
 * @param data the payload to apply; null if absent
 */
public record Entry(
        int type,
        boolean typeSet,
        long term,
        long index,
        @Nullable Bytes data) {

    private static final int TYPE = 1 << 3 | Wire.VARINT;
    private static final int TERM = 2 << 3 | Wire.VARINT;
    private static final int INDEX = 3 << 3 | Wire.VARINT;
    private static final int DATA = 4 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Entry decode(Bytes message) {
        int type = 0;
        boolean typeSet = false;
        long term = 0;
        long index = 0;
        @Nullable Bytes data = null;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case TYPE -> {
                    type = (int) reader.varint();
                    typeSet = true;
                }
                case TERM -> term = reader.varint();
                case INDEX -> index = reader.varint();
                case DATA -> data = reader.bytes();
                default -> reader.skip(tag);
            }
        }
        return new Entry(type, typeSet, term, index, data);
    }

    public int encodedLength() {
        return (typeSet ? Wire.sizeOfVarintField(1, type) : 0)
                + Wire.sizeUnlessZero(2, term)
                + Wire.sizeUnlessZero(3, index)
                + (data == null ? 0 : Wire.sizeOfBytesField(4, data.length()));
    }

    public void encode(ProtoWriter to) {
        if (typeSet) to.varintField(1, type);
        to.unlessZero(2, term);
        to.unlessZero(3, index);
        if (data != null) to.bytesField(4, data);
    }

    public Bytes encoded() {
        ProtoWriter writer = new ProtoWriter(encodedLength());
        encode(writer);
        return writer.take();
    }
}
