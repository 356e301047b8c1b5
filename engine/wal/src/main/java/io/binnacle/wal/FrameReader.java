package io.binnacle.wal;

import io.binnacle.api.raftpb.WalRecord;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of one segment in order and checks them against the rolling checksum.
 *
 * <pre>
 * frame:  u64le length field | record | padding to a multiple of 8
 *         low 56 bits: record bytes; top byte: 0x80 | padding bytes, or 0 without padding
 * </pre>
 */
final class FrameReader {

    private static final int CHUNK_BYTES = 1 << 20;
    private static final int ALIGNMENT = 8;
    /** The most that precedes a record's data: four tags, the type, the checksum, and two counts. */
    private static final int RECORD_HEAD_BYTES_MAX = 19;

    private static final long RECORD_BYTES_MASK = 0x00FFFFFFFFFFFFFFL;

    private final DiskFile file;
    private final SegmentName segment;
    private final boolean last;
    private final long size;
    private final ByteBuffer chunk;
    private long chunkOffset;
    private long offset;
    private long frameOffset;
    /** The rolling checksum; if 0, the next checksum record is accepted with any value. */
    private int crc;

    private int crcBefore;

    /** Creates a reader at the start of a segment. Only the last segment of a log may be torn. */
    FrameReader(DiskFile file, SegmentName segment, boolean last, int crc) throws IOException {
        this.file = file;
        this.segment = segment;
        this.last = last;
        this.crc = crc;
        this.size = file.size();
        this.chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, Math.max(8, size)))
                .order(ByteOrder.LITTLE_ENDIAN);
        chunk.limit(0);
    }

    /** Creates a reader at a frame within the segment, where the rolling checksum is {@code crc}. */
    static FrameReader at(DiskFile file, SegmentName segment, long offset, int crc) throws IOException {
        FrameReader reader = new FrameReader(file, segment, false, crc);
        reader.offset = offset;
        return reader;
    }

    SegmentName segment() {
        return segment;
    }

    /** The offset of the next frame, just after the last valid record. */
    long offset() {
        return offset;
    }

    /** The offset of the last record read. */
    long frameOffset() {
        return frameOffset;
    }

    /** The rolling checksum after the last record read. */
    int crc() {
        return crc;
    }

    /** The rolling checksum before the last record read. */
    int crcBefore() {
        return crcBefore;
    }

    /** The file's length when it was opened. */
    long size() {
        return size;
    }

    /**
     * The next record, or null at the end of the file or at a zero length field.
     *
     * @throws WalException UNEXPECTED_END, CRC_MISMATCH or MALFORMED; the reader stays at the start of the bad frame
     */
    @Nullable
    WalRecord next() throws IOException {
        frameOffset = offset;
        if (offset == size) return null;
        if (offset % ALIGNMENT != 0) {
            throw failure(WalException.Kind.MALFORMED, "the previous record has invalid padding");
        }
        if (size - offset < 8) throw failure(WalException.Kind.UNEXPECTED_END, "unexpected EOF");
        long lengthField = load(offset, 8).getLong();
        if (lengthField == 0) {
            if (followedInItsSector()) throw failure(WalException.Kind.MALFORMED, "record has no length");
            return null;
        }
        long recordBytes = lengthField & RECORD_BYTES_MASK;
        int padding = padding(lengthField);
        if (!hasRoom(lengthField)) throw endsEarly(lengthField, "unexpected EOF");
        if (recordBytes > Integer.MAX_VALUE - 64) {
            throw failure(WalException.Kind.MALFORMED, "record of " + recordBytes + " bytes");
        }
        byte[] frame = new byte[(int) recordBytes + padding];
        read(offset + 8, frame);
        WalRecord record = check(lengthField, frame, (int) recordBytes);
        offset += 8 + frame.length;
        return record;
    }

    private static int padding(long lengthField) {
        return lengthField < 0 ? (int) (lengthField >>> 56) & 7 : 0;
    }

    /** Whether the file is long enough for a frame of this length. */
    private boolean hasRoom(long lengthField) {
        return (lengthField & RECORD_BYTES_MASK) <= size - offset - 8 - padding(lengthField);
    }

    /**
     * Sector writes are atomic, so an interrupted write cannot leave a record after a zero length in the same sector.
     */
    private boolean followedInItsSector() throws IOException {
        return offset % Sectors.BYTES <= Sectors.BYTES - 16
                && size - offset >= 16
                && load(offset + 8, 8).getLong() != 0;
    }

    /** Reports an apparent torn write, or corruption if a single flipped bit in the length explains it. */
    private WalException endsEarly(long lengthField, String what) throws IOException {
        for (int bit = 0; bit < Long.SIZE; bit++) {
            long other = lengthField ^ 1L << bit;
            long recordBytes = other & RECORD_BYTES_MASK;
            if (recordBytes == 0 || recordBytes > Integer.MAX_VALUE - 64 || !hasRoom(other)) continue;
            byte[] record = new byte[(int) recordBytes];
            read(offset + 8, record);
            if (continues(Bytes.of(record))) {
                return failure(
                        WalException.Kind.MALFORMED,
                        "invalid length field " + Long.toHexString(lengthField) + " for a record of " + recordBytes
                                + " bytes");
            }
        }
        return failure(WalException.Kind.UNEXPECTED_END, what);
    }

    /** Whether these bytes are a record whose checksum continues the one before it. */
    private boolean continues(Bytes bytes) {
        try {
            WalRecord record = WalRecord.decode(bytes);
            if (record.type() == RecordType.CRC) return crc == 0 || crc == record.crc();
            return record.data() != null && Crc32c.update(crc, record.data()) == record.crc();
        } catch (ProtoFormatException none) {
            return false;
        }
    }

    private WalRecord check(long lengthField, byte[] frame, int recordBytes) throws IOException {
        WalRecord record;
        try {
            record = WalRecord.decode(Bytes.of(frame, 0, recordBytes));
        } catch (ProtoFormatException malformed) {
            if (isTorn(frame, 0) && !hasFlippedHead(frame, recordBytes)) {
                throw endsEarly(lengthField, "unexpected EOF, torn record");
            }
            throw failure(WalException.Kind.MALFORMED, "no record: " + malformed.getMessage());
        }
        crcBefore = crc;
        if (record.type() == RecordType.CRC) {
            if (crc != 0 && crc != record.crc()) throw failure(WalException.Kind.CRC_MISMATCH, "walpb: crc mismatch");
            crc = record.crc();
            return record;
        }
        if (record.data() == null) throw failure(WalException.Kind.MALFORMED, "empty record");
        int computed = Crc32c.update(crc, record.data());
        if (computed != record.crc()) {
            if (isTorn(frame, record.blankSectors())) throw endsEarly(lengthField, "unexpected EOF, torn record");
            throw failure(
                    WalException.Kind.CRC_MISMATCH,
                    "walpb: crc mismatch: expected: " + Integer.toHexString(record.crc()) + " computed: "
                            + Integer.toHexString(computed));
        }
        crc = computed;
        return record;
    }

    /** Whether a bad frame is the result of an interrupted write: it has more sectors of zeros than it was given. */
    private boolean isTorn(byte[] frame, int blankWritten) {
        return last && Sectors.countBlank(frame, 0, frame.length, frameOffset + 8) > blankWritten;
    }

    /** Whether a record that cannot be parsed, and so cannot tell its own zeros, is one bit away from a valid one. */
    private boolean hasFlippedHead(byte[] frame, int recordBytes) {
        byte[] record = Arrays.copyOf(frame, recordBytes);
        for (int bit = 0; bit < 8 * Math.min(recordBytes, RECORD_HEAD_BYTES_MAX); bit++) {
            int at = bit / 8;
            record[at] = (byte) (frame[at] ^ 1 << bit % 8);
            if (continues(Bytes.of(record))) return true;
            record[at] = frame[at];
        }
        return false;
    }

    /**
     * Whether anything but zeros follows the last record. Looks no further than a chunk, or each start would read all
     * the space that is preallocated.
     */
    boolean hasRemains() throws IOException {
        int length = (int) Math.min(chunk.capacity(), size - offset);
        ByteBuffer rest = load(offset, length);
        return rest.slice(rest.position(), length).mismatch(ByteBuffer.allocate(length)) >= 0;
    }

    /**
     * Returns the buffer positioned at {@code position}, with at least {@code length} bytes loaded. The file must
     * contain those bytes.
     */
    private ByteBuffer load(long position, int length) throws IOException {
        if (position < chunkOffset || position + length > chunkOffset + chunk.limit()) {
            chunk.clear();
            file.read(position, chunk);
            chunk.flip();
            chunkOffset = position;
            if (chunk.limit() < length) throw failure(WalException.Kind.UNEXPECTED_END, "file shrank while being read");
        }
        return chunk.position((int) (position - chunkOffset));
    }

    private void read(long position, byte[] target) throws IOException {
        if (target.length <= chunk.capacity()) {
            load(position, target.length).get(target);
        } else if (file.read(position, ByteBuffer.wrap(target)) < target.length) {
            throw failure(WalException.Kind.UNEXPECTED_END, "file shrank while being read");
        }
    }

    WalException failure(WalException.Kind kind, String what) {
        return new WalException(kind, what + ": in file '" + segment + "' at position: " + frameOffset);
    }
}
