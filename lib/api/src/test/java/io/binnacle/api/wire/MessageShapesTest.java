package io.binnacle.api.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import io.binnacle.api.etcdserverpb.InternalRaftRequest;
import io.binnacle.api.etcdserverpb.RpcProto;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.api.v3electionpb.V3electionpbProto;
import io.binnacle.api.v3lockpb.V3lockpbProto;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MessageShapesTest {
    private static final List<FileDescriptor> FILES = List.of(
            RpcProto.getDescriptor(),
            InternalRaftRequest.getDescriptor().getFile(),
            HealthCheckRequest.getDescriptor().getFile(),
            V3lockpbProto.getDescriptor(),
            V3electionpbProto.getDescriptor());

    @Test
    void everyShapeSaysWhatProtobufsDescriptorSays() throws ClassNotFoundException {
        for (FileDescriptor file : FILES) {
            for (Descriptor type : file.getMessageTypes()) {
                Class<?> generated = Class.forName(file.getOptions().getJavaPackage() + "." + type.getName());
                assertThat(MessageShapes.of(generated)).isSameAs(MessageShapes.named(type.getFullName()));
                compare(type);
            }
            for (FileDescriptor imported : file.getDependencies()) {
                imported.getMessageTypes().forEach(MessageShapesTest::compare);
            }
        }
    }

    private static void compare(Descriptor type) {
        MessageShapes.Shape shape = MessageShapes.named(type.getFullName());
        for (int number = 0; number < 2000; number++) {
            FieldDescriptor field = type.findFieldByNumber(number);
            assertThat(shape.field(number))
                    .as("field %d of %s", number, type.getFullName())
                    .isEqualTo(field == null ? null : expected(field));
        }
        type.getNestedTypes().forEach(MessageShapesTest::compare);
    }

    private static MessageShapes.Field expected(FieldDescriptor field) {
        return new MessageShapes.Field(
                field.getName(),
                MessageShapes.Type.valueOf(field.getType().name()),
                field.getLiteType().getWireType(),
                field.isPackable(),
                field.getRealContainingOneof() != null,
                field.getType() == FieldDescriptor.Type.MESSAGE
                        ? MessageShapes.named(field.getMessageType().getFullName())
                        : null,
                field.getType() == FieldDescriptor.Type.ENUM
                        ? field.getEnumType().getValues().stream()
                                .collect(Collectors.toMap(EnumValueDescriptor::getNumber, EnumValueDescriptor::getName))
                        : Map.of());
    }

    @Test
    void aForeignTypeIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StrictWalk.of(Duration.getDescriptor()))
                .withMessage("not one of etcd's messages: google.protobuf.Duration");
    }
}
