package io.binnacle.member.state.commands;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses messages from the log and the database, including two kinds that etcd members accept from clients but
 * protobuf-java rejects. The first has strings that are not UTF-8, which etcd 3.5 and 3.6 accept as user, role and
 * member names; these are preserved byte for byte as {@link RawText}. The second has unknown groups nested more than
 * 100 deep, which Go's library keeps; these are dropped.
 */
public final class OddText {

    private static final Logger LOG = LoggerFactory.getLogger(OddText.class);

    private OddText() {}

    /**
     * Parses a message.
     *
     * @throws InvalidProtocolBufferException if it is malformed regardless of its string contents
     */
    public static <T extends Message> T parse(Bytes message, Parser<T> parser) throws InvalidProtocolBufferException {
        try {
            return parser.parseFrom(message.array(), message.offset(), message.length());
        } catch (InvalidProtocolBufferException malformed) {
            ApiDescriptors.load();
            Descriptor type = parser.parseFrom(ByteString.EMPTY).getDescriptorForType();
            @SuppressWarnings("unchecked") // a message's builder builds its type
            T read = (T) withTexts(
                            parser.parseFrom(readable(message, type, malformed).toByteArray()).toBuilder(), message)
                    .build();
            LOG.atWarn()
                    .addKeyValue("message", type.getName())
                    .addKeyValue("error", malformed.getMessage())
                    .log("accepted a malformed message");
            return read;
        }
    }

    private static Bytes readable(Bytes message, Descriptor type, InvalidProtocolBufferException malformed)
            throws InvalidProtocolBufferException {
        try {
            return readable(message, type);
        } catch (ProtoFormatException none) {
            throw malformed;
        }
    }

    /** Recurses once per nested message type; none of the types is recursive. */
    private static Bytes readable(Bytes message, Descriptor type) {
        ProtoWriter readable = new ProtoWriter(message.length());
        ProtoReader reader = new ProtoReader(message);
        int from = reader.position();
        for (int tag; (tag = reader.next()) != 0; from = reader.position()) {
            FieldDescriptor field = (tag & 7) == Wire.BYTES ? type.findFieldByNumber(ProtoReader.field(tag)) : null;
            if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE) {
                readable.bytesField(field.getNumber(), readable(reader.bytes(), field.getMessageType()));
            } else if (field != null && field.getType() == FieldDescriptor.Type.STRING) {
                readable.bytesField(field.getNumber(), Bytes.utf8(reader.utf8()));
            } else {
                reader.skip(tag);
                if ((tag & 7) != Wire.GROUP_START) {
                    readable.raw(Bytes.of(message.array(), from, reader.position() - from));
                }
            }
        }
        return readable.toBytes();
    }

    /** Restores the original strings in a message that was parsed without them. */
    private static Message.Builder withTexts(Message.Builder read, Bytes message) {
        Map<FieldDescriptor, Integer> counts = new HashMap<>();
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            FieldDescriptor field = (tag & 7) == Wire.BYTES
                    ? read.getDescriptorForType().findFieldByNumber(ProtoReader.field(tag))
                    : null;
            boolean nested = field != null && field.getType() == FieldDescriptor.Type.MESSAGE;
            if (field == null || (!nested && field.getType() != FieldDescriptor.Type.STRING)) {
                reader.skip(tag);
                continue;
            }
            int at = field.isRepeated() ? counts.merge(field, 1, Integer::sum) - 1 : 0;
            if (nested) {
                withTexts(
                        field.isRepeated() ? read.getRepeatedFieldBuilder(field, at) : read.getFieldBuilder(field),
                        reader.bytes());
            } else if (field.isRepeated()) {
                read.setRepeatedField(field, at, RawText.of(reader.bytes()));
            } else {
                read.setField(field, RawText.of(reader.bytes()));
            }
        }
        return read;
    }
}
