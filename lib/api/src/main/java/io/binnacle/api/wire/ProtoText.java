package io.binnacle.api.wire;

import io.binnacle.api.wire.MessageShapes.Field;
import io.binnacle.api.wire.MessageShapes.Shape;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.LineText;

/**
 * Writes encoded messages in the text format of Go's protobuf library, without loading {@link ApiDescriptors}. Fields
 * appear as they were sent; unknown and packed ones are left out.
 */
public final class ProtoText {

    private ProtoText() {}

    /**
     * Appends field {@code number} of {@code type}, if the type declares it as a message.
     *
     * @param type a full name, such as {@code etcdserverpb.InternalRaftRequest}
     * @throws ProtoFormatException if the content is malformed
     */
    public static void addField(LineText text, String type, int number, Bytes content) {
        Field field = MessageShapes.named(type).field(number);
        if (field != null && field.message() != null) message(text.name(field.name()), field.message(), content);
    }

    /** Recurses into nested messages, but only until the text is full. */
    private static void message(LineText text, Shape shape, Bytes content) {
        text.add("{");
        ProtoReader reader = new ProtoReader(content);
        for (int tag; !text.isFull() && (tag = reader.next()) != 0; ) {
            Field field = shape.field(ProtoReader.field(tag));
            if (field != null && field.wireType() == (tag & 7)) {
                value(text.name(field.name()), field, reader);
            } else {
                reader.skip(tag);
            }
        }
        text.add("}");
    }

    private static void value(LineText text, Field field, ProtoReader reader) {
        switch (field.type()) {
            case MESSAGE -> message(text, Check.present(field.message()), reader.bytes());
            case STRING, BYTES -> text.quote(reader.bytes());
            case BOOL -> text.add(Boolean.toString(reader.bool()));
            case INT32, INT64 -> text.add(Long.toString(reader.varint()));
            case UINT32, UINT64 -> text.add(Long.toUnsignedString(reader.varint()));
            case ENUM -> {
                int number = (int) reader.varint();
                text.add(field.enumNames().getOrDefault(number, Integer.toString(number)));
            }
        }
    }
}
