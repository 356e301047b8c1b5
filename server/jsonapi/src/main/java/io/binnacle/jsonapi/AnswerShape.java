package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.binnacle.base.Check;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON encoding of a message type's fields, indexed by field number. Immutable after construction. */
final class AnswerShape {

    private static final Set<FieldDescriptor.Type> SUPPORTED = EnumSet.of(
            FieldDescriptor.Type.MESSAGE,
            FieldDescriptor.Type.BYTES,
            FieldDescriptor.Type.STRING,
            FieldDescriptor.Type.BOOL,
            FieldDescriptor.Type.ENUM,
            FieldDescriptor.Type.INT64,
            FieldDescriptor.Type.UINT64,
            FieldDescriptor.Type.INT32,
            FieldDescriptor.Type.UINT32);

    private final @Nullable Field[] fields;

    private AnswerShape(int maxNumber) {
        fields = new @Nullable Field[maxNumber + 1];
    }

    static AnswerShape of(Descriptor type) {
        return of(type, new HashMap<>());
    }

    private static AnswerShape of(Descriptor type, Map<String, AnswerShape> known) {
        AnswerShape existing = known.get(type.getFullName());
        if (existing != null) return existing; // transactions are recursive
        int maxNumber = 0;
        for (FieldDescriptor each : type.getFields()) {
            // Go writes fields in declaration order and we write them in wire order; both must be field number order.
            Check.that(each.getNumber() > maxNumber, "fields out of order in %s", type.getFullName());
            maxNumber = each.getNumber();
        }
        AnswerShape shape = new AnswerShape(maxNumber);
        known.put(type.getFullName(), shape);
        for (FieldDescriptor each : type.getFields()) {
            FieldDescriptor.Type kind = each.getType();
            Check.that(SUPPORTED.contains(kind), "unsupported response field type %s", kind);
            shape.fields[each.getNumber()] = new Field(
                    "\"" + each.getName() + "\":",
                    kind,
                    each.isRepeated(),
                    each.isRepeated() || each.hasPresence(),
                    kind == FieldDescriptor.Type.MESSAGE ? of(each.getMessageType(), known) : null,
                    kind == FieldDescriptor.Type.ENUM ? each.getEnumType() : null);
        }
        return shape;
    }

    /** The field with this number; null if unknown. */
    @Nullable
    Field field(int number) {
        return number < fields.length ? fields[number] : null;
    }

    /**
     * One field.
     *
     * @param label the quoted field name, followed by a colon
     * @param showsZero whether a zero value is written rather than omitted
     * @param values those of an enum
     */
    record Field(
            String label,
            FieldDescriptor.Type kind,
            boolean repeated,
            boolean showsZero,
            @Nullable AnswerShape message,
            @Nullable EnumDescriptor values) {}
}
