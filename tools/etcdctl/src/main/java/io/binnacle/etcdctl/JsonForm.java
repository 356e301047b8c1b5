package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.command.Output;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages as JSON the way Go's encoder does: fields in message order, zero and empty values omitted, numbers
 * unquoted, bytes in base64.
 */
final class JsonForm {
    private static final int BYTES_AT_ONCE = 3 << 12; // a whole number of base64 groups

    private final StringBuilder buffer = new StringBuilder(512);
    private final JsonWriter json = new JsonWriter(buffer);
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

    /** Prints a watch response in chunks, with the fields of Go's client. */
    static void printWatch(WatchResponse reply, Output out) {
        JsonForm form = new JsonForm(false, out);
        JsonWriter json = form.json.open('{').name("Header");
        form.message(reply.getHeader());
        if (reply.getEventsCount() == 0) {
            json.field("Events", null);
        } else {
            json.name("Events").open('[');
            reply.getEventsList().forEach(form::message);
            json.close(']');
        }
        json.field("CompactRevision", reply.getCompactRevision())
                .field("Canceled", reply.getCanceled())
                .field("Created", reply.getCreated())
                .field("CancelReason", "");
        out.line(json.close('}').toString());
    }

    static String of(Message message) {
        return of(message, false);
    }

    /** Encodes a message as JSON, optionally with member and cluster ids as hexadecimal strings. */
    static String of(Message message, boolean idsInHex) {
        JsonForm form = new JsonForm(idsInHex, null);
        form.message(message);
        return form.json.toString();
    }

    private void message(Message message) {
        json.open('{');
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean present = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
            if (!present) continue;
            json.name(field.getName());
            Object value = message.getField(field);
            if (field.isRepeated()) {
                json.open('[');
                for (Object element : (List<?>) value) value(field, element);
                json.close(']');
            } else {
                value(field, value);
            }
        }
        json.close('}');
    }

    private void value(FieldDescriptor field, Object value) {
        switch (value) {
            case Message nested
            when field.getContainingType().getName().equals("TxnResponse")
                    && field.getName().equals("responses") -> {
                json.open('{').name("Response"); // a oneof is a separate field in Go's structs
                message(nested);
                json.close('}');
            }
            case Message nested -> message(nested);
            case ByteString bytes -> bytes(bytes);
            case String text -> json.value(text);
            case EnumValueDescriptor constant -> json.value(constant.getNumber());
            case Boolean truth -> json.value(truth);
            case Long number -> number(field, number);
            case Integer number ->
                json.value(field.getType() == FieldDescriptor.Type.UINT32 ? Integer.toUnsignedLong(number) : number);
            default -> throw new IllegalStateException("unsupported field type " + field.getType());
        }
    }

    private void bytes(ByteString bytes) {
        json.next().append('"');
        if (out == null) {
            buffer.append(Base64.getEncoder().encodeToString(bytes.toByteArray()));
        } else {
            out.print(json.toString());
            buffer.setLength(0);
            for (int at = 0; at < bytes.size(); at += BYTES_AT_ONCE) {
                ByteString some = bytes.substring(at, Math.min(bytes.size(), at + BYTES_AT_ONCE));
                out.write(Base64.getEncoder().encode(some.toByteArray()));
            }
        }
        buffer.append('"');
    }

    private void number(FieldDescriptor field, long number) {
        boolean unsigned = field.getType() == FieldDescriptor.Type.UINT64;
        boolean id = field.getName().equals("cluster_id")
                || field.getName().equals("member_id")
                || field.getName().equals("ID");
        if (idsInHex && unsigned && id) {
            json.value(Long.toHexString(number));
        } else {
            json.next().append(unsigned ? Long.toUnsignedString(number) : Long.toString(number));
        }
    }
}
