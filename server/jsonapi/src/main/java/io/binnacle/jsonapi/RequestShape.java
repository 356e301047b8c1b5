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
 * The fields of a message type by the names that they may have in JSON: lowerCamel, or as declared. Immutable once
 * made.
 */
final class RequestShape {

    private static final int FIELDS_MAX = Long.SIZE; // as many as a set of bits in a long holds

    private final Map<String, Field> byName = new HashMap<>();

    private RequestShape() {}

    /** The shape of a message type. */
    static RequestShape of(Descriptor type) {
        return of(type, new HashMap<>());
    }

    private static RequestShape of(Descriptor type, Map<String, RequestShape> known) {
        RequestShape existing = known.get(type.getFullName());
        if (existing != null) return existing; // a transaction holds transactions
        RequestShape shape = new RequestShape();
        known.put(type.getFullName(), shape);
        List<FieldDescriptor> fields = type.getFields();
        Check.that(fields.size() <= FIELDS_MAX, "too many fields in %s", type.getFullName());
        for (FieldDescriptor each : fields) {
            boolean message = each.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            Field field = new Field(each, message ? of(each.getMessageType(), known) : null);
            shape.byName.put(each.getName(), field);
        }
        for (FieldDescriptor each : fields) {
            shape.byName.put(each.getJsonName(), Check.present(shape.byName.get(each.getName())));
        }
        return shape;
    }

    /** The field of a name; null for one that is not known. */
    @Nullable
    Field field(String name) {
        return byName.get(name);
    }

    /** One field, and the shape of its message if it is one. */
    record Field(FieldDescriptor descriptor, @Nullable RequestShape message) {

        int number() {
            return descriptor.getNumber();
        }

        boolean repeated() {
            return descriptor.isRepeated();
        }

        /** Whether a zero is written: it then means something else than nothing. */
        boolean keepsZero() {
            return descriptor.isRepeated() || descriptor.hasPresence();
        }

        /** The bit of this field among those of its message. */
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
