package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes messages sequentially into a growable array.
 *
 * <p>Open a sub-message of known length with {@link #message}. If the length is unknown, use {@link #begin} and
 * {@link #end}, which shifts the content when the length prefix needs more than one byte. For large nested content,
 * {@link #beginLong} and {@link #endLong} shift it once in total rather than once per level. Compute lengths with the
 * {@code sizeOf} methods of {@link Wire}.
 *
 * <p>Not thread-safe. Reusable after {@link #reset}.
 */
public final class ProtoWriter {

    private static final long[] NO_GAPS = {};
    private static final int VARINT_BYTES_MAX = 10;

    private byte[] array;
    private int length;
    /**
     * Multi-byte length prefixes still to be inserted. Each long holds the position in its upper half and the length in
     * its lower half.
     */
    private long[] gaps = NO_GAPS;

    private int gapCount;
    /** The total bytes those prefixes need beyond the one reserved for each. */
    private int gapBytes;

    /** For a message that is written too seldom for its length to be worth computing first. */
    public ProtoWriter() {
        this(64);
    }

    public ProtoWriter(int capacityBytes) {
        array = new byte[capacityBytes];
    }

    /** Discards the output. Slices from {@link #toBytes} stay valid. */
    public void reset() {
        length = 0;
        gapCount = 0;
        gapBytes = 0;
    }

    /** The number of bytes written, excluding length prefix bytes still deferred by {@link #endLong}. */
    public int length() {
        return length;
    }

    /** The backing array, valid up to {@link #length()} and only until the next write. */
    public byte[] array() {
        return array;
    }

    /** Returns a copy of the output. */
    public Bytes toBytes() {
        fillGaps();
        return Bytes.of(Arrays.copyOf(array, length));
    }

    /**
     * Returns the output without copying. The caller takes ownership of the array, and the writer restarts with an
     * empty one.
     */
    public Bytes take() {
        fillGaps();
        Bytes taken = Bytes.of(array, 0, length);
        array = Bytes.EMPTY.array();
        length = 0;
        return taken;
    }

    public void tag(int field, int wireType) {
        varint(((long) field << 3) | wireType);
    }

    /** Writes a varint in its shortest form. */
    public void varint(long value) {
        // Near the end, reserving the maximum would double an array that was sized exactly.
        if (array.length - length < VARINT_BYTES_MAX) reserve(Wire.sizeOfVarint(value));
        byte[] target = array;
        int to = length;
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            target[to++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        target[to++] = (byte) rest;
        length = to;
    }

    /** Writes a varint field, even if it is zero. */
    public void varintField(int field, long value) {
        tag(field, Wire.VARINT);
        varint(value);
    }

    /** Writes a varint field unless it is zero: proto3's rule. */
    public void unlessZero(int field, long value) {
        if (value != 0) varintField(field, value);
    }

    /** Writes a bool field unless it is false: proto3's rule. */
    public void unlessFalse(int field, boolean value) {
        if (value) varintField(field, 1);
    }

    /** Writes a bytes field or an encoded sub-message, even if it is empty. */
    public void bytesField(int field, Bytes value) {
        message(field, value.length());
        raw(value);
    }

    /** Writes a bytes field unless it is empty: proto3's rule. */
    public void unlessEmpty(int field, Bytes value) {
        if (!value.isEmpty()) bytesField(field, value);
    }

    /** Writes a string field unless it is empty: proto3's rule. */
    public void unlessEmpty(int field, String value) {
        if (!value.isEmpty()) bytesField(field, Bytes.of(value.getBytes(StandardCharsets.UTF_8)));
    }

    /** Opens a sub-message of exactly {@code lengthBytes}, which the caller writes next. */
    public void message(int field, int lengthBytes) {
        tag(field, Wire.BYTES);
        varint(lengthBytes);
    }

    /** Opens a sub-message of unknown length; pass the result to {@link #end}. Calls may nest. */
    public int begin(int field) {
        tag(field, Wire.BYTES);
        reserve(1);
        return length++; // reserves the length prefix, assuming one byte
    }

    /** Closes the sub-message opened with {@link #begin} and writes its length. */
    public void end(int begun) {
        int content = length - begun - 1;
        Check.that(content >= 0, "a sub-message ends before it begins");
        int more = Wire.sizeOfVarint(content) - 1;
        if (more > 0) {
            reserve(more);
            System.arraycopy(array, begun + 1, array, begun + 1 + more, content);
        }
        length = begun;
        varint(content);
        length = begun + 1 + more + content;
    }

    /**
     * Like {@link #begin}, but paired with {@link #endLong}. The bytes in {@link #array} are incomplete until
     * {@link #toBytes} or {@link #take} is called.
     */
    public long beginLong(int field) {
        return (long) gapBytes << 32 | begin(field);
    }

    /** Closes the sub-message opened with {@link #beginLong}. */
    public void endLong(long opened) {
        int begun = (int) opened;
        int content = length - begun - 1 + gapBytes - (int) (opened >>> 32);
        Check.that(content >= 0, "a sub-message ends before it begins");
        if (content <= 0x7F) {
            array[begun] = (byte) content;
            return;
        }
        if (gapCount == gaps.length) gaps = Arrays.copyOf(gaps, Math.max(8, 2 * gapCount));
        gaps[gapCount++] = (long) begun << 32 | content;
        gapBytes += Wire.sizeOfVarint(content) - 1;
    }

    /** Inserts the deferred length prefixes from back to front, so that each byte moves only once. */
    private void fillGaps() {
        if (gapCount == 0) return;
        reserve(gapBytes);
        Arrays.sort(gaps, 0, gapCount);
        int whole = length + gapBytes;
        int from = length;
        int to = whole;
        for (int gap = gapCount - 1; gap >= 0; gap--) {
            int begun = (int) (gaps[gap] >>> 32);
            int content = (int) gaps[gap];
            int behind = from - begun - 1;
            System.arraycopy(array, begun + 1, array, to - behind, behind);
            to -= behind + Wire.sizeOfVarint(content);
            length = to;
            varint(content);
            from = begun;
        }
        reset();
        length = whole;
    }

    public void raw(Bytes bytes) {
        reserve(bytes.length());
        bytes.copyTo(array, length);
        length += bytes.length();
    }

    /** Writes a big-endian long, as used for lengths in message frames. */
    public void bigEndian(long value) {
        reserve(Long.BYTES);
        for (int at = 0; at < Long.BYTES; at++) array[length++] = (byte) (value >>> (56 - 8 * at));
    }

    public void single(int value) {
        reserve(1);
        array[length++] = (byte) value;
    }

    private void reserve(int bytes) {
        if (array.length - length < bytes) grow(bytes);
    }

    private void grow(int bytes) {
        long wanted = Math.max((long) length + bytes, 2L * array.length);
        Check.that((long) length + bytes <= Integer.MAX_VALUE - 8, "encoded message exceeds 2 GiB");
        array = Arrays.copyOf(array, (int) Math.min(wanted, Integer.MAX_VALUE - 8));
    }
}
