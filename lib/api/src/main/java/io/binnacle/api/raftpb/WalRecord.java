package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A record of the log file: walpb.Record. Type and checksum are always written.
 *
 * @param type 1 metadata, 2 {@link Entry}, 3 {@link HardState}, 4 checksum, 5 {@link WalSnapshot}
 * @param crc the rolling CRC-32C after this record's data
 * @param data the encoded content; null in checksum records
 * @param blankSectors in how many sectors of the file the record was written as all zeros. etcd skips this field
 */
public record WalRecord(long type, int crc, @Nullable Bytes data, int blankSectors) {

    public static final int BLANK_SECTORS = 15 << 3 | Wire.FIXED32;

    private static final int TYPE = 1 << 3 | Wire.VARINT;
    private static final int CRC = 2 << 3 | Wire.VARINT;
    private static final int DATA = 3 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static WalRecord decode(Bytes message) {
        long type = 0;
        int crc = 0;
        @Nullable Bytes data = null;
        int blankSectors = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case TYPE -> type = reader.varint();
                case CRC -> crc = (int) reader.varint();
                case DATA -> data = reader.bytes();
                case BLANK_SECTORS -> blankSectors = reader.fixed32();
                default -> reader.skip(tag);
            }
        }
        return new WalRecord(type, crc, data, blankSectors);
    }
}
