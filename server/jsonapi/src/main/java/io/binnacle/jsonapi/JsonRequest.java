package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonText;
import io.binnacle.base.json.JsonValues;
import io.binnacle.jsonapi.RequestShape.Field;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Converts one JSON value to a protobuf message, accepting the same input and giving the same errors as Go's protojson
 * does in etcd. The value comes from {@link JsonValues}, so its syntax, including whitespace, commas and colons, is
 * already validated. Handles nested messages without recursion. Single-use and confined to one thread.
 */
final class JsonRequest {

    private final JsonText text;
    private final ProtoWriter out = new ProtoWriter(256);
    private final Deque<Frame> frames = new ArrayDeque<>();

    /** A message being parsed. */
    private static final class Frame {
        final RequestShape shape;
        final long opened; // for the writer; unused in the outermost message
        long seen; // bit set of fields

        @Nullable
        OneofDescriptor chosen; // no message here has two oneofs

        @Nullable
        Field list; // the repeated field being read

        Frame(RequestShape shape, long opened) {
            this.shape = shape;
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
    static Bytes parse(RequestShape type, Bytes json) throws BadJson {
        JsonRequest request = new JsonRequest(json);
        request.message(type);
        return request.out.take();
    }

    private void message(RequestShape type) throws BadJson {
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

    private void open(RequestShape type, long opened) throws BadJson {
        if (text.peek() != '{') throw unexpected();
        text.take();
        frames.addLast(new Frame(type, opened));
    }

    private BadJson unexpected() throws BadJson {
        int at = text.position();
        return text.syntax(at, "unexpected token " + text.token());
    }

    private void element(Frame frame, Field list, int next) throws BadJson {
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
        Field field = frame.shape.field(name);
        if (field == null) {
            text.skipValue();
            return;
        }
        String raw = text.since(at);
        if ((frame.seen & field.bit()) != 0) throw text.error(at, "duplicate field " + raw);
        frame.seen |= field.bit();
        int next = text.peek();
        if (next == 'n') {
            text.token(); // null is treated as absent
            return;
        }
        if (field.repeated()) {
            if (next != '[') throw unexpected();
            text.take();
            frame.list = field;
            return;
        }
        OneofDescriptor oneof = field.oneof();
        if (oneof != null) {
            if (frame.chosen != null) {
                throw text.error(at, "error parsing " + raw + ", oneof " + oneof.getFullName() + " is already set");
            }
            frame.chosen = oneof;
        }
        value(field);
    }

    private void value(Field field) throws BadJson {
        RequestShape message = field.message();
        if (message == null) {
            scalar(field);
        } else {
            open(message, out.beginLong(field.number()));
        }
    }

    private void scalar(Field field) throws BadJson {
        int next = text.peek();
        int at = text.position();
        boolean read = switch (field.descriptor().getType()) {
            case BOOL -> bool(field, next);
            case INT32, INT64, UINT32, UINT64 -> number(field, next);
            case ENUM -> enumeration(field, next);
            case STRING -> next == '"' && bytes(field, Bytes.utf8(text.string()));
            case BYTES -> next == '"' && base64(field);
            case DOUBLE, FLOAT, FIXED32, FIXED64, SFIXED32, SFIXED64, SINT32, SINT64, GROUP, MESSAGE ->
                throw new Check.BrokenInvariant(
                        "unsupported request field type " + field.descriptor().getType());
        };
        if (read) return;
        text.seek(at);
        String kind = field.descriptor().getType().name().toLowerCase(Locale.ROOT);
        String raw = text.token();
        throw text.error(
                at, "invalid value for " + kind + " field " + field.descriptor().getJsonName() + ": " + raw);
    }

    private boolean bool(Field field, int next) throws BadJson {
        if (next != 't' && next != 'f') return false;
        text.token();
        varint(field, next == 't' ? 1 : 0);
        return true;
    }

    private boolean number(Field field, int next) throws BadJson {
        if (next != '"' && next != '-' && (next < '0' || next > '9')) return false;
        String digits = next == '"' ? JsonNumber.within(text.string()) : text.token();
        String whole = digits == null ? null : JsonNumber.whole(digits);
        Long value =
                whole == null ? null : JsonNumber.read(whole, field.descriptor().getType());
        if (value == null) return false;
        varint(field, value);
        return true;
    }

    private boolean enumeration(Field field, int next) throws BadJson {
        if (next == '"') {
            EnumValueDescriptor value = field.values().findValueByName(text.string());
            if (value != null) varint(field, value.getNumber()); // an unknown name is treated as absent
            return true;
        }
        return number(field, next);
    }

    private void varint(Field field, long value) {
        if (value != 0 || field.keepsZero()) out.varintField(field.number(), value);
    }

    private boolean bytes(Field field, Bytes value) {
        if (!value.isEmpty() || field.keepsZero()) out.bytesField(field.number(), value);
        return true;
    }

    /**
     * Decodes base64 as Go does: either alphabet but not a mix, padded if and only if the length is a multiple of four,
     * with line breaks ignored.
     */
    private boolean base64(Field field) throws BadJson {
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
