package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads one encoded message sequentially, without copying.
 *
 * <p>Usage: {@code for (int tag; (tag = reader.next()) != 0;) switch (tag) { case KEY -> ...; default ->
 * reader.skip(tag); }}. Cases match whole tags, so a known field with the wrong wire type reaches {@code default} and
 * is treated as unknown, as in Go's protobuf. Truncated input, overflow and invalid tags raise
 * {@link ProtoFormatException}.
 *
 * <p>Not thread-safe. Returned slices share the message's memory.
 */
public final class ProtoReader {

    private byte[] array;
    private int at;
    private int end;

    /** Creates a reader positioned at the start of the message. */
    public ProtoReader(Bytes message) {
        array = message.array();
        at = message.offset();
        end = at + message.length();
    }

    /** Switches to another message, so that a loop can reuse one reader. */
    public void reset(Bytes message) {
        array = message.array();
        at = message.offset();
        end = at + message.length();
    }

    /**
     * The next field's tag (number and wire type), or 0 at the end of the message. The tag is unsigned, since field
     * numbers go up to 2^29 - 1.
     */
    public int next() {
        if (at == end) return 0;
        byte first = array[at];
        if (first >= 8) { // one byte, field number 1 to 15
            at++;
            return first;
        }
        long tag = varint();
        if (tag >>> 3 == 0 || tag >>> 3 > Wire.FIELD_NUMBER_MAX) {
            throw new ProtoFormatException("field number " + Long.toUnsignedString(tag >>> 3));
        }
        return (int) tag;
    }

    public static int field(int tag) {
        return tag >>> 3;
    }

    /** Whether the message, or the most recently entered sub-message, has been fully read. */
    public boolean atEnd() {
        return at == end;
    }

    /** The index of the next byte in the backing array. */
    public int position() {
        return at;
    }

    /** Reads a varint of up to ten bytes, the tenth at most 1. */
    public long varint() {
        if (at < end && array[at] >= 0) return array[at++];
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at == end) throw new ProtoFormatException("truncated varint");
            byte next = array[at++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                if (shift == 63 && next > 1) break;
                return value;
            }
        }
        throw new ProtoFormatException("varint of more than 64 bits");
    }

    /** Reads a bool: true unless zero. */
    public boolean bool() {
        return varint() != 0;
    }

    /** Reads a length-delimited field's content as a slice of the message. */
    public Bytes bytes() {
        int length = length();
        Bytes slice = Bytes.of(array, at, length);
        at += length;
        return slice;
    }

    /** Skips a length-delimited field and returns the length of its content. */
    public int skipBytes() {
        int length = length();
        at += length;
        return length;
    }

    /** Reads a string field. Malformed UTF-8 is replaced, since a 3.6 member's log may contain it. */
    public String utf8() {
        int length = length();
        String text = new String(array, at, length, StandardCharsets.UTF_8);
        at += length;
        return text;
    }

    /** Reads a sub-message's length and limits reading to that sub-message. Pass the result to {@link #leave}. */
    public int enter() {
        int length = length();
        int outer = end;
        end = at + length;
        return outer;
    }

    /** Skips the rest of the sub-message and resumes the enclosing one. */
    public void leave(int outer) {
        at = end;
        end = outer;
    }

    /** Concatenates two messages, which merges them on decoding. For any number of them, see {@link MergedField}. */
    public static Bytes merged(Bytes earlier, Bytes later) {
        byte[] both = new byte[earlier.length() + later.length()];
        earlier.copyTo(both, 0);
        later.copyTo(both, earlier.length());
        return Bytes.of(both);
    }

    public int fixed32() {
        advance(4);
        return ByteBuffer.wrap(array).order(ByteOrder.LITTLE_ENDIAN).getInt(at - 4);
    }

    /** Skips the field whose tag was read last. */
    public void skip(int tag) {
        switch (tag & 7) {
            case Wire.VARINT -> varint();
            case Wire.FIXED64 -> advance(8);
            case Wire.BYTES -> skipBytes();
            case Wire.GROUP_START -> skipGroup(field(tag));
            case Wire.FIXED32 -> advance(4);
            default -> throw new ProtoFormatException("wire type " + (tag & 7));
        }
    }

    /**
     * Skips past the end tag. Groups may nest, so the field numbers of open groups are kept on an explicit stack.
     * Inside a group Go allows field numbers up to 2^31 - 1, so tags are read as longs here.
     */
    private void skipGroup(int field) {
        int[] open = new int[8];
        int depth = 0;
        open[0] = field;
        while (depth >= 0) {
            if (at == end) throw new ProtoFormatException("truncated group");
            long tag = varint();
            long number = tag >>> 3;
            if (number == 0 || number > Integer.MAX_VALUE) {
                throw new ProtoFormatException("field number " + Long.toUnsignedString(number));
            }
            int type = (int) tag & 7;
            if (type == Wire.GROUP_START) {
                if (++depth > Wire.NESTING_MAX) throw new ProtoFormatException("groups nested too deeply");
                if (depth == open.length) open = Arrays.copyOf(open, 2 * depth);
                open[depth] = (int) number;
            } else if (type == Wire.GROUP_END) {
                if (open[depth--] != (int) number) throw new ProtoFormatException("mismatched end-group tag");
            } else {
                skip(type);
            }
        }
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > end - at) throw new ProtoFormatException("field longer than its message");
        return (int) length;
    }

    private void advance(int bytes) {
        if (bytes > end - at) throw new ProtoFormatException("field longer than its message");
        at += bytes;
    }
}
