package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a {@code .snap} file: snappb.snapshot. We always write both fields.
 *
 * @param crc the CRC-32C of the data; 0 if absent, which readers reject
 * @param data an encoded {@link Snapshot}; null if absent
 */
public record SnapFile(int crc, @Nullable Bytes data) {

    private static final int CRC = 1 << 3 | Wire.VARINT;
    private static final int DATA = 2 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static SnapFile decode(Bytes message) {
        int crc = 0;
        @Nullable Bytes data = null;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case CRC -> crc = (int) reader.varint();
                case DATA -> data = reader.bytes();
                default -> reader.skip(tag);
            }
        }
        return new SnapFile(crc, data);
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.varintField(1, Integer.toUnsignedLong(crc));
        if (data != null) to.bytesField(2, data);
        return to.toBytes();
    }
}
