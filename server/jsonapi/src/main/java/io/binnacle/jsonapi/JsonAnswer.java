package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.jsonapi.AnswerShape.Field;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Incrementally converts a response from our own services to JSON in the format of etcd's gateway: declared field
 * names, quoted 64-bit numbers, base64 bytes, enum names, no zero values and no whitespace. Buffers only the output of
 * the chunks added since the last {@link JsonOutput#take}. Confined to one event loop.
 */
final class JsonAnswer {

    /** The part of a field expected next. */
    private enum Part {
        TAG,
        NUMBER,
        LENGTH,
        CONTENT,
        SKIPPED
    }

    private final JsonOutput out;
    private AnswerShape[] shapes = new AnswerShape[8];
    private long[] ends = new long[8]; // end offset of each open message
    private int[] lists = new int[8]; // the repeated field whose array is open, 0 for none
    private boolean[] filled = new boolean[8]; // whether a field has been written
    private int depth;
    private long position;
    private Part part = Part.TAG;
    private long varint;
    private int shift;
    private int number;
    private int wireType;
    private @Nullable Field field;
    private long contentLeft;
    private final byte[] carried = new byte[3]; // leftover bytes of an incomplete base64 group
    private int carriedBytes;

    JsonAnswer(AnswerShape type, JsonOutput out) {
        this.out = out;
        open(type, Long.MAX_VALUE);
    }

    /** Converts the next chunk of the response. */
    void add(Bytes piece) {
        byte[] array = piece.array();
        int at = piece.offset();
        int end = at + piece.length();
        while (at < end) {
            if (part == Part.CONTENT || part == Part.SKIPPED) {
                int length = (int) Math.min(contentLeft, end - at);
                content(array, at, length);
                at += length;
            } else {
                position++;
                varintByte(array[at++]);
            }
            while (part == Part.TAG && shift == 0 && position == ends[depth - 1]) close();
        }
    }

    /** Finishes the output once the response is complete. */
    void end() {
        Check.that(depth == 1 && part == Part.TAG && shift == 0, "truncated response");
        close();
    }

    private void open(AnswerShape type, long end) {
        if (depth == shapes.length) {
            shapes = Arrays.copyOf(shapes, 2 * depth);
            ends = Arrays.copyOf(ends, 2 * depth);
            lists = Arrays.copyOf(lists, 2 * depth);
            filled = Arrays.copyOf(filled, 2 * depth);
        }
        shapes[depth] = type;
        ends[depth] = end;
        lists[depth] = 0;
        filled[depth] = false;
        depth++;
        out.raw('{');
    }

    private void close() {
        if (lists[--depth] != 0) out.raw(']');
        out.raw('}');
    }

    private void varintByte(byte next) {
        Check.that(shift < 64, "varint in a response exceeds 64 bits");
        varint |= (long) (next & 0x7f) << shift;
        shift += 7;
        if (next < 0) return;
        long value = varint;
        varint = 0;
        shift = 0;
        switch (part) {
            case TAG -> tag(value);
            case NUMBER -> {
                if (field != null) number(field, value);
                part = Part.TAG;
            }
            case LENGTH -> length(value);
            case CONTENT, SKIPPED -> throw new Check.BrokenInvariant("unexpected varint in " + part);
        }
    }

    private void tag(long tag) {
        number = (int) (tag >>> 3);
        wireType = (int) (tag & 7);
        field = shapes[depth - 1].field(number);
        Check.that(
                wireType == Wire.VARINT || wireType == Wire.BYTES, "unsupported wire type %s in a response", wireType);
        part = wireType == Wire.VARINT ? Part.NUMBER : Part.LENGTH;
    }

    private void length(long length) {
        Field present = field;
        contentLeft = length;
        part = Part.TAG;
        if (present == null) {
            if (length > 0) part = Part.SKIPPED;
        } else if (present.message() != null) {
            label(present);
            open(present.message(), position + length);
        } else if (length > 0 || present.showsZero()) {
            label(present);
            out.raw('"');
            if (length > 0) {
                part = Part.CONTENT;
            } else {
                out.raw('"');
            }
        }
    }

    /** Writes the punctuation and field name that precede a value. */
    private void label(Field present) {
        int inner = depth - 1;
        if (lists[inner] != 0 && lists[inner] != number) {
            out.raw(']');
            lists[inner] = 0;
        }
        if (filled[inner]) out.raw(',');
        filled[inner] = true;
        if (lists[inner] != 0) return;
        out.raw(present.label());
        if (!present.repeated()) return;
        out.raw('[');
        lists[inner] = number;
    }

    private void number(Field present, long value) {
        if (value == 0 && !present.showsZero()) return;
        label(present);
        switch (present.kind()) {
            case BOOL -> out.raw(value != 0 ? "true" : "false");
            case INT64 -> out.raw("\"" + value + "\"");
            case UINT64 -> out.raw("\"" + Long.toUnsignedString(value) + "\"");
            case INT32 -> out.raw(Integer.toString((int) value));
            case UINT32 -> out.raw(Integer.toUnsignedString((int) value));
            case ENUM -> {
                EnumValueDescriptor known = Check.present(present.values()).findValueByNumber((int) value);
                out.raw(known == null ? Integer.toString((int) value) : "\"" + known.getName() + "\"");
            }
            default -> throw new Check.BrokenInvariant("unexpected varint for " + present.label());
        }
    }

    private void content(byte[] array, int from, int length) {
        position += length;
        contentLeft -= length;
        Field present = field;
        if (part == Part.CONTENT && present != null) {
            if (present.kind() == FieldDescriptor.Type.STRING) {
                out.text(array, from, length);
            } else {
                base64(array, from, length);
            }
        }
        if (contentLeft > 0) return;
        if (part == Part.CONTENT) {
            flushBase64();
            out.raw('"');
        }
        part = Part.TAG;
    }

    private void base64(byte[] array, int from, int length) {
        int at = from;
        int end = from + length;
        while (at < end && carriedBytes > 0) {
            carried[carriedBytes++] = array[at++];
            if (carriedBytes == carried.length) flushBase64();
        }
        int whole = (end - at) / 3 * 3;
        if (whole > 0) out.base64(array, at, whole);
        for (at += whole; at < end; at++) carried[carriedBytes++] = array[at];
    }

    private void flushBase64() {
        if (carriedBytes > 0) out.base64(carried, 0, carriedBytes);
        carriedBytes = 0;
    }
}
