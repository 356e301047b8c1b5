package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.binnacle.base.Check;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON encoding of a message type's fields, indexed by field number. Immutable after construction. */
final class AnswerShape {

    /** How a value is written. */
    enum Kind {
        MESSAGE,
        BASE64,
        TEXT,
        BOOL,
        ENUM,
        /** As a quoted string. */
        SIGNED_64,
        UNSIGNED_64,
        /** As a number. */
        SIGNED_32,
        UNSIGNED_32
    }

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
            boolean message = each.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            shape.fields[each.getNumber()] = new Field(
                    "\"" + each.getName() + "\":",
                    kindOf(each),
                    each.isRepeated(),
                    each.isRepeated() || each.hasPresence(),
                    message ? of(each.getMessageType(), known) : null,
                    names(each));
        }
        return shape;
    }

    private static Kind kindOf(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> Kind.MESSAGE;
            case BYTES -> Kind.BASE64;
            case STRING -> Kind.TEXT;
            case BOOL -> Kind.BOOL;
            case ENUM -> Kind.ENUM;
            case INT64 -> Kind.SIGNED_64;
            case UINT64 -> Kind.UNSIGNED_64;
            case INT32 -> Kind.SIGNED_32;
            case UINT32 -> Kind.UNSIGNED_32;
            default -> throw new Check.BrokenInvariant("unsupported response field type " + field.getType());
        };
    }

    private static Map<Integer, String> names(FieldDescriptor field) {
        if (field.getType() != FieldDescriptor.Type.ENUM) return Map.of();
        Map<Integer, String> names = new HashMap<>();
        for (EnumValueDescriptor value : field.getEnumType().getValues()) {
            names.putIfAbsent(value.getNumber(), value.getName());
        }
        return Collections.unmodifiableMap(names);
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
     * @param names enum value names
     */
    record Field(
            String label,
            Kind kind,
            boolean repeated,
            boolean showsZero,
            @Nullable AnswerShape message,
            Map<Integer, String> names) {}
}
