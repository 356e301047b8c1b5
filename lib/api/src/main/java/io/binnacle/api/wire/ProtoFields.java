package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import java.util.function.Consumer;

/**
 * Looks for single fields of an encoded message without decoding the others. What comes with another wire type is
 * passed over. Pure functions, which throw {@link ProtoFormatException} if the bytes are not a message.
 */
public final class ProtoFields {

    private ProtoFields() {}

    /** A number; of several the last counts, and 0 stands for none. */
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

    /** The content of a field of bytes, text or a message; of several the last counts, and nothing stands for none. */
    public static Bytes bytes(Bytes message, int field) {
        Bytes content = Bytes.EMPTY;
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

    /** Hears of each occurrence of a field of bytes, text or a message, in order. */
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

    /** How often a field of bytes, text or messages occurs. */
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
