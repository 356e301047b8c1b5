package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Extracts individual fields from an encoded message without decoding the others. Occurrences with the wrong wire type
 * are skipped. Pure functions that throw {@link ProtoFormatException} if the message is malformed.
 */
public final class ProtoFields {

    private ProtoFields() {}

    /** The last value of a numeric field, or 0 if absent. */
    public static long number(Bytes message, int field) {
        long value = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == Wire.tag(field, Wire.VARINT)) {
                value = reader.varint();
            } else {
                reader.skip(tag);
            }
        }
        return value;
    }

    /** The last value of a bytes, string or message field, or empty if absent. */
    public static Bytes bytes(Bytes message, int field) {
        Bytes content = optionalBytes(message, field);
        return content == null ? Bytes.EMPTY : content;
    }

    /** The same, but null if absent. */
    public static @Nullable Bytes optionalBytes(Bytes message, int field) {
        Bytes content = null;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == Wire.tag(field, Wire.BYTES)) {
                content = reader.bytes();
            } else {
                reader.skip(tag);
            }
        }
        return content;
    }

    /** All occurrences of a message field merged into one, or null if absent. */
    public static @Nullable Bytes message(Bytes message, int field) {
        MergedField whole = new MergedField();
        each(message, field, whole::add);
        return whole.content();
    }

    /** Passes each occurrence of a bytes, string or message field to the callback, in order. */
    public static void each(Bytes message, int field, Consumer<Bytes> contents) {
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == Wire.tag(field, Wire.BYTES)) {
                contents.accept(reader.bytes());
            } else {
                reader.skip(tag);
            }
        }
    }

    /** Counts the occurrences of a bytes, string or message field. */
    public static int count(Bytes message, int field) {
        int count = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == Wire.tag(field, Wire.BYTES)) count++;
            reader.skip(tag);
        }
        return count;
    }
}
