package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a {@code .snap} file: snappb.snapshot. We always write both fields.
 *
 * @param crc the CRC-32C of the data; 0 if absent, which readers reject
 * @param data an encoded {@link Snapshot}; null if absent
 */
public record SnapFile(int crc, @Nullable Bytes data) {

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static SnapFile decode(Bytes message) {
        return new SnapFile((int) ProtoFields.number(message, 1), ProtoFields.optionalBytes(message, 2));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        to.varintField(1, Integer.toUnsignedLong(crc));
        if (data != null) to.bytesField(2, data);
        return to.toBytes();
    }
}
