package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.binnacle.base.Check;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message type's fields, keyed by both accepted JSON names: lowerCamel and as declared. Immutable after construction.
 */
final class RequestShape {

    private static final int FIELDS_MAX = Long.SIZE; // one bit per field in a long

    private final Map<String, Field> byName = new HashMap<>();

    private RequestShape() {}

    static RequestShape of(Descriptor type) {
        return of(type, new HashMap<>());
    }

    private static RequestShape of(Descriptor type, Map<String, RequestShape> known) {
        RequestShape existing = known.get(type.getFullName());
        if (existing != null) return existing; // transactions are recursive
        RequestShape shape = new RequestShape();
        known.put(type.getFullName(), shape);
        List<FieldDescriptor> fields = type.getFields();
        Check.that(fields.size() <= FIELDS_MAX, "too many fields in %s", type.getFullName());
        for (FieldDescriptor each : fields) {
            boolean message = each.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            Field field = new Field(each, message ? of(each.getMessageType(), known) : null);
            shape.byName.putIfAbsent(each.getName(), field);
            shape.byName.put(each.getJsonName(), field);
        }
        return shape;
    }

    /** The field with this name; null if unknown. */
    @Nullable
    Field field(String name) {
        return byName.get(name);
    }

    /** A field and, if it is a message, its shape. */
    record Field(FieldDescriptor descriptor, @Nullable RequestShape message) {

        int number() {
            return descriptor.getNumber();
        }

        boolean repeated() {
            return descriptor.isRepeated();
        }

        /** Whether a zero value must be written because it differs from an absent field. */
        boolean keepsZero() {
            return descriptor.isRepeated() || descriptor.hasPresence();
        }

        /** This field's bit in its message's field set. */
        long bit() {
            return 1L << descriptor.getIndex();
        }

        @Nullable
        OneofDescriptor oneof() {
            return descriptor.getRealContainingOneof();
        }

        EnumDescriptor values() {
            return descriptor.getEnumType();
        }
    }
}
