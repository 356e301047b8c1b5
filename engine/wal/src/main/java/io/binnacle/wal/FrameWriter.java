package io.binnacle.wal;

import io.binnacle.api.raftpb.WalRecord;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Encodes records into consecutive frames (layout: {@link FrameReader}), maintaining the rolling checksum. */
final class FrameWriter {

    private byte[] buffer;
    private int length;
    /** Where in its segment the buffer will be written. */
    private long offset;

    private int crc;
    private CRC32C summer;

    FrameWriter(int capacityBytes, long offset, int crc) {
        this.offset = offset;
        this.buffer = new byte[capacityBytes];
        this.crc = crc;
        this.summer = Crc32c.resumed(crc);
    }

    int crc() {
        return crc;
    }

    int length() {
        return length;
    }

    /** The frames encoded since the last {@link #clear}; valid until the next one. */
    ByteBuffer encoded() {
        return ByteBuffer.wrap(buffer, 0, length).slice();
    }

    /** Empties the buffer but keeps the rolling checksum. */
    void clear() {
        offset += length;
        length = 0;
    }

    /** Appends the checksum record that starts a segment. */
    void crcRecord() {
        offset = 0;
        frame(RecordType.CRC, null, 0, 0);
    }

    void record(long type, ProtoWriter data) {
        summer.update(data.array(), 0, data.length());
        crc = (int) summer.getValue();
        frame(type, data.array(), 0, data.length());
    }

    void record(long type, Bytes data) {
        summer.update(data.array(), data.offset(), data.length());
        crc = (int) summer.getValue();
        frame(type, data.array(), data.offset(), data.length());
    }

    /** A frame with sectors of zeros says how many it has, so that a reader does not take them for lost ones. */
    private void frame(long type, byte @Nullable [] data, int dataOffset, int dataLength) {
        int start = length;
        encode(type, data, dataOffset, dataLength, false);
        if (blankSectors(start) == 0) return;
        length = start;
        encode(type, data, dataOffset, dataLength, true); // the field moves the data, so it is counted again
        int countAt = start + 8 + 4 + Wire.sizeOfVarint(Integer.toUnsignedLong(crc));
        ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN).putInt(countAt, blankSectors(start));
    }

    private int blankSectors(int frameAt) {
        return Sectors.countBlank(buffer, frameAt + 8, length, offset + frameAt + 8);
    }

    private void encode(long type, byte @Nullable [] data, int dataOffset, int dataLength, boolean counted) {
        long unsignedCrc = Integer.toUnsignedLong(crc);
        int recordBytes = 2
                + 1
                + Wire.sizeOfVarint(unsignedCrc)
                + (counted ? 1 + Integer.BYTES : 0)
                + (data == null ? 0 : 1 + Wire.sizeOfVarint(dataLength) + dataLength);
        int padding = -recordBytes & 7;
        reserve(8 + recordBytes + padding);
        long lengthField = recordBytes | (padding == 0 ? 0 : (0x80L | padding) << 56);
        for (int index = 0; index < 8; index++) buffer[length++] = (byte) (lengthField >>> (8 * index));
        buffer[length++] = 1 << 3; // type, a varint below 128
        buffer[length++] = (byte) type;
        buffer[length++] = 2 << 3; // crc
        varint(unsignedCrc);
        if (counted) {
            buffer[length] = WalRecord.BLANK_SECTORS;
            length += 1 + Integer.BYTES;
        }
        if (data != null) {
            buffer[length++] = 3 << 3 | 2; // data
            varint(dataLength);
            System.arraycopy(data, dataOffset, buffer, length, dataLength);
            length += dataLength;
        }
        Arrays.fill(buffer, length, length + padding, (byte) 0);
        length += padding;
    }

    private void varint(long value) {
        long rest = value;
        while (rest > 0x7F) {
            buffer[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[length++] = (byte) rest;
    }

    private void reserve(int bytes) {
        if (buffer.length - length >= bytes) return;
        buffer = Arrays.copyOf(
                buffer,
                Math.toIntExact(Math.max((long) length + bytes, Math.min(2L * buffer.length, Integer.MAX_VALUE - 8))));
    }
}
