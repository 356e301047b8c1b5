package io.binnacle.api.raftpb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.base.Bytes;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Descriptors for the proto2 messages in sections 2.3, 3 and 4.1 of the format reference; enums are plain numbers on
 * the wire.
 */
public final class Schema {

    private static final FileDescriptor FILE = file(
            message("Entry", "Type int32", "Term uint64", "Index uint64", "Data bytes"),
            message("SnapshotMetadata", "conf_state ConfState", "index uint64", "term uint64"),
            message("Snapshot", "data bytes", "metadata SnapshotMetadata"),
            message(
                    "Message",
                    "type int32",
                    "to uint64",
                    "from uint64",
                    "term uint64",
                    "logTerm uint64",
                    "index uint64",
                    "entries Entry*",
                    "commit uint64",
                    "snapshot Snapshot",
                    "reject bool",
                    "rejectHint uint64",
                    "context bytes",
                    "vote uint64"),
            message("HardState", "term uint64", "vote uint64", "commit uint64"),
            message(
                    "ConfState",
                    "voters uint64*",
                    "learners uint64*",
                    "voters_outgoing uint64*",
                    "learners_next uint64*",
                    "auto_leave bool"),
            message("ConfChange", "id uint64", "type int32", "node_id uint64", "context bytes"),
            message("WalRecord", "type int64", "crc uint32", "data bytes"),
            message("WalSnapshot", "index uint64", "term uint64", "conf_state ConfState"),
            message("SnapFile", "crc uint32", "data bytes"));

    private Schema() {}

    public static Descriptor of(String message) {
        return FILE.findMessageTypeByName(message);
    }

    /** Checks that a codec has read the bytes as protobuf does, and has lost nothing in writing them again. */
    public static void assertSame(Descriptor type, Bytes bytes, Bytes written) throws InvalidProtocolBufferException {
        DynamicMessage wanted = DynamicMessage.parseFrom(type, ByteString.copyFrom(bytes.asByteBuffer()));
        DynamicMessage found = DynamicMessage.parseFrom(type, ByteString.copyFrom(written.asByteBuffer()));
        assertThat(withoutZeros(found))
                .as("%s of %s", type.getName(), HexFormat.of().formatHex(bytes.toByteArray()))
                .isEqualTo(withoutZeros(wanted));
        // With ascending field order and minimal varints, protobuf-java re-encodes to identical bytes.
        assertThat(Bytes.of(found.toByteArray())).isEqualTo(written);
    }

    /** Strips unknown fields, as well as zeros and empty messages, which are subject to the presence rules. */
    private static DynamicMessage withoutZeros(DynamicMessage message) {
        DynamicMessage.Builder builder = message.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        for (FieldDescriptor field : message.getAllFields().keySet()) {
            boolean isMessage = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (field.isRepeated()) {
                if (!isMessage) continue;
                for (int index = 0; index < message.getRepeatedFieldCount(field); index++) {
                    builder.setRepeatedField(
                            field, index, withoutZeros((DynamicMessage) message.getRepeatedField(field, index)));
                }
            } else if (isMessage) {
                DynamicMessage inner = withoutZeros((DynamicMessage) message.getField(field));
                if (inner.getAllFields().isEmpty()) {
                    builder.clearField(field);
                } else {
                    builder.setField(field, inner);
                }
            } else if (field.getType() != FieldDescriptor.Type.BYTES
                    && message.getField(field).equals(field.getDefaultValue())) {
                builder.clearField(field);
            }
        }
        return builder.build();
    }

    /** Fields are numbered from one; {@code *} marks a repeated field. */
    private static DescriptorProto message(String name, String... fields) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        for (String field : fields) {
            String[] words = field.split("[ *]", -1);
            FieldDescriptorProto.Builder built = message.addFieldBuilder()
                    .setName(words[0])
                    .setNumber(message.getFieldCount())
                    .setLabel(
                            field.endsWith("*")
                                    ? FieldDescriptorProto.Label.LABEL_REPEATED
                                    : FieldDescriptorProto.Label.LABEL_OPTIONAL);
            if (Character.isUpperCase(words[1].charAt(0))) {
                built.setTypeName(words[1]).setType(FieldDescriptorProto.Type.TYPE_MESSAGE);
            } else {
                built.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + words[1].toUpperCase(Locale.ROOT)));
            }
        }
        return message.build();
    }

    private static FileDescriptor file(DescriptorProto... messages) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName("raft.proto");
        for (DescriptorProto message : messages) file.addMessageType(message);
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]);
        } catch (DescriptorValidationException invalid) {
            throw new AssertionError(invalid);
        }
    }
}
