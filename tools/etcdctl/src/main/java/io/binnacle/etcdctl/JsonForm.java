package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.binnacle.base.GoJson;
import io.binnacle.base.command.Output;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages as JSON the way Go's encoder does: fields in message order, zero and empty values omitted, numbers
 * unquoted, bytes in base64.
 */
final class JsonForm {
    private static final int PIECE_CHARS = 1 << 14;
    private static final int BYTES_AT_ONCE = 3 << 12; // a whole number of base64 groups

    private final StringBuilder json = new StringBuilder(512);
    private final boolean idsInHex;
    private final @Nullable Output out;

    private JsonForm(boolean idsInHex, @Nullable Output out) {
        this.idsInHex = idsInHex;
        this.out = out;
    }

    /** Prints a message as JSON in chunks, since it may be as large as memory allows. */
    static void print(Message message, Output out) {
        JsonForm form = new JsonForm(false, out);
        form.message(message);
        out.print(form.json.toString());
    }

    /** Encodes a message as JSON. */
    static String of(Message message) {
        return of(message, false);
    }

    /** Encodes a message as JSON, optionally with member and cluster ids as hexadecimal strings. */
    static String of(Message message, boolean idsInHex) {
        JsonForm form = new JsonForm(idsInHex, null);
        form.message(message);
        return form.json.toString();
    }

    /** A message's JSON fields without the enclosing braces. */
    static String members(Message message) {
        String text = of(message);
        return text.substring(1, text.length() - 1);
    }

    /** Quotes text as a JSON string. */
    static String quoted(String text) {
        return GoJson.quote(new StringBuilder(), text).toString();
    }

    private void message(Message message) {
        json.append('{');
        boolean first = true;
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean present = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
            if (!present) continue;
            json.append(first ? "\"" : ",\"").append(field.getName()).append("\":");
            first = false;
            Object value = message.getField(field);
            if (field.isRepeated()) {
                list(field, (List<?>) value);
            } else {
                value(field, value);
            }
        }
        json.append('}');
    }

    private void list(FieldDescriptor field, List<?> values) {
        json.append('[');
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) json.append(',');
            value(field, values.get(i));
        }
        json.append(']');
    }

    private void value(FieldDescriptor field, Object value) {
        switch (value) {
            case Message nested
            when field.getContainingType().getName().equals("TxnResponse")
                    && field.getName().equals("responses") -> {
                json.append("{\"Response\":"); // a oneof is a separate field in Go's structs
                message(nested);
                json.append('}');
            }
            case Message nested -> message(nested);
            case ByteString bytes -> bytes(bytes);
            case String text -> GoJson.quote(json, text);
            case EnumValueDescriptor constant -> json.append(constant.getNumber());
            case Boolean truth -> json.append(truth.booleanValue());
            case Long number -> number(field, number);
            case Integer number ->
                json.append(
                        field.getType() == FieldDescriptor.Type.UINT32
                                ? Integer.toUnsignedString(number)
                                : number.toString());
            default -> throw new IllegalStateException("unsupported field type " + field.getType());
        }
    }

    private void bytes(ByteString bytes) {
        json.append('"');
        for (int at = 0; at < bytes.size(); at += BYTES_AT_ONCE) {
            byte[] some = bytes.substring(at, Math.min(bytes.size(), at + BYTES_AT_ONCE))
                    .toByteArray();
            json.append(Base64.getEncoder().encodeToString(some));
            if (out != null && json.length() >= PIECE_CHARS) {
                out.print(json.toString());
                json.setLength(0);
            }
        }
        json.append('"');
    }

    private void number(FieldDescriptor field, long number) {
        boolean unsigned = field.getType() == FieldDescriptor.Type.UINT64;
        boolean id = field.getName().equals("cluster_id")
                || field.getName().equals("member_id")
                || field.getName().equals("ID");
        if (idsInHex && unsigned && id) {
            json.append('"').append(Long.toHexString(number)).append('"');
        } else {
            json.append(unsigned ? Long.toUnsignedString(number) : Long.toString(number));
        }
    }
}
