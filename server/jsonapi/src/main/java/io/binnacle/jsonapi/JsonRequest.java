package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonText;
import io.binnacle.base.json.JsonValues;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts one JSON value to a protobuf message, accepting the same input and giving the same errors as Go's protojson
 * does in etcd. The value comes from {@link JsonValues}, so its syntax, including whitespace, commas and colons, is
 * already validated. Handles nested messages without recursion. Single-use and confined to one thread.
 */
final class JsonRequest {

    private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS = new ConcurrentHashMap<>();

    private final JsonText text;
    private final ProtoWriter out = new ProtoWriter(256);
    private final Deque<Frame> frames = new ArrayDeque<>();

    /** A message being parsed. */
    private static final class Frame {
        final Map<String, FieldDescriptor> fields;
        final long opened; // for the writer; unused in the outermost message
        long seen; // bit set of fields

        @Nullable
        OneofDescriptor chosen; // no message here has two oneofs

        @Nullable
        FieldDescriptor list; // the repeated field being read

        Frame(Descriptor type, long opened) {
            this.fields = FIELDS.computeIfAbsent(type, JsonRequest::fieldsByName);
            this.opened = opened;
        }
    }

    private JsonRequest(Bytes json) {
        this.text = new JsonText(json);
    }

    /**
     * Returns the encoded message.
     *
     * @throws BadJson with the client-facing error if the value does not match the type
     */
    static Bytes parse(Descriptor type, Bytes json) throws BadJson {
        JsonRequest request = new JsonRequest(json);
        request.message(type);
        return request.out.take();
    }

    /** A type's fields by both names that JSON may use: lowerCamel and as declared. */
    private static Map<String, FieldDescriptor> fieldsByName(Descriptor type) {
        Check.that(type.getFields().size() <= Long.SIZE, "too many fields in %s", type.getFullName());
        Map<String, FieldDescriptor> byName = new HashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            byName.putIfAbsent(field.getName(), field);
            byName.put(field.getJsonName(), field);
        }
        return byName;
    }

    private void message(Descriptor type) throws BadJson {
        open(type, 0);
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            int next = text.peek();
            if (frame.list != null) {
                element(frame, frame.list, next);
            } else if (next == '}') {
                text.take();
                frames.removeLast();
                if (!frames.isEmpty()) out.endLong(frame.opened);
            } else {
                field(frame);
            }
        }
    }

    private void open(Descriptor type, long opened) throws BadJson {
        if (text.peek() != '{') throw unexpected();
        text.take();
        frames.addLast(new Frame(type, opened));
    }

    private BadJson unexpected() throws BadJson {
        int at = text.position();
        return text.syntax(at, "unexpected token " + text.token());
    }

    private void element(Frame frame, FieldDescriptor list, int next) throws BadJson {
        if (next == ']') {
            text.take();
            frame.list = null;
        } else {
            value(list);
        }
    }

    private void field(Frame frame) throws BadJson {
        int at = text.position();
        String name = text.string();
        FieldDescriptor field = frame.fields.get(name);
        if (field == null) {
            text.skipValue();
            return;
        }
        String raw = text.since(at);
        long bit = 1L << field.getIndex();
        if ((frame.seen & bit) != 0) throw text.error(at, "duplicate field " + raw);
        frame.seen |= bit;
        int next = text.peek();
        if (next == 'n') {
            text.token(); // null is treated as absent
            return;
        }
        if (field.isRepeated()) {
            if (next != '[') throw unexpected();
            text.take();
            frame.list = field;
            return;
        }
        OneofDescriptor oneof = field.getRealContainingOneof();
        if (oneof != null) {
            if (frame.chosen != null) {
                throw text.error(at, "error parsing " + raw + ", oneof " + oneof.getFullName() + " is already set");
            }
            frame.chosen = oneof;
        }
        value(field);
    }

    private void value(FieldDescriptor field) throws BadJson {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            open(field.getMessageType(), out.beginLong(field.getNumber()));
        } else {
            scalar(field);
        }
    }

    private void scalar(FieldDescriptor field) throws BadJson {
        int next = text.peek();
        int at = text.position();
        boolean read = switch (field.getType()) {
            case BOOL -> bool(field, next);
            case INT32, INT64, UINT32, UINT64 -> number(field, next);
            case ENUM -> enumeration(field, next);
            case STRING -> next == '"' && bytes(field, Bytes.utf8(text.string()));
            case BYTES -> next == '"' && base64(field);
            case DOUBLE, FLOAT, FIXED32, FIXED64, SFIXED32, SFIXED64, SINT32, SINT64, GROUP, MESSAGE ->
                throw new Check.BrokenInvariant("unsupported request field type " + field.getType());
        };
        if (read) return;
        text.seek(at);
        String kind = field.getType().name().toLowerCase(Locale.ROOT);
        String raw = text.token();
        throw text.error(at, "invalid value for " + kind + " field " + field.getJsonName() + ": " + raw);
    }

    private boolean bool(FieldDescriptor field, int next) throws BadJson {
        if (next != 't' && next != 'f') return false;
        text.token();
        varint(field, next == 't' ? 1 : 0);
        return true;
    }

    private boolean number(FieldDescriptor field, int next) throws BadJson {
        if (next != '"' && next != '-' && (next < '0' || next > '9')) return false;
        String digits = next == '"' ? JsonNumber.within(text.string()) : text.token();
        String whole = digits == null ? null : JsonNumber.whole(digits);
        Long value = whole == null ? null : JsonNumber.read(whole, field.getType());
        if (value == null) return false;
        varint(field, value);
        return true;
    }

    private boolean enumeration(FieldDescriptor field, int next) throws BadJson {
        if (next == '"') {
            EnumValueDescriptor value = field.getEnumType().findValueByName(text.string());
            if (value != null) varint(field, value.getNumber()); // an unknown name is treated as absent
            return true;
        }
        return number(field, next);
    }

    /** Whether a zero value must be written because it differs from an absent field. */
    private static boolean keepsZero(FieldDescriptor field) {
        return field.isRepeated() || field.hasPresence();
    }

    private void varint(FieldDescriptor field, long value) {
        if (value != 0 || keepsZero(field)) out.varintField(field.getNumber(), value);
    }

    private boolean bytes(FieldDescriptor field, Bytes value) {
        if (!value.isEmpty() || keepsZero(field)) out.bytesField(field.getNumber(), value);
        return true;
    }

    /**
     * Decodes base64 as Go does: either alphabet but not a mix, padded if and only if the length is a multiple of four,
     * with line breaks ignored.
     */
    private boolean base64(FieldDescriptor field) throws BadJson {
        String given = text.string();
        boolean padded = given.length() % 4 == 0;
        boolean forUrls = given.indexOf('-') >= 0 || given.indexOf('_') >= 0;
        String digits = given.indexOf('\n') >= 0 || given.indexOf('\r') >= 0 ? given.replaceAll("[\r\n]", "") : given;
        if (padded ? digits.length() % 4 != 0 : digits.indexOf('=') >= 0) return false;
        try {
            Base64.Decoder decoder = forUrls ? Base64.getUrlDecoder() : Base64.getDecoder();
            return bytes(field, Bytes.of(decoder.decode(digits)));
        } catch (IllegalArgumentException noBase64) {
            return false; // the caller reports this to the client
        }
    }
}
