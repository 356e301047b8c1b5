package io.binnacle.kubernetes;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Schema.Field;
import io.binnacle.kubernetes.Schema.Omission;
import io.binnacle.kubernetes.Schema.Shape;
import io.binnacle.kubernetes.WireFields.Value;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Turns an enveloped protobuf object into what the API server's JSON says of it. What the schema does not explain
 * appears as {@code field_NUMBER}.
 */
final class ProtobufReader {
    static final Bytes MAGIC = Bytes.utf8("k8s\0");
    static final String UNKNOWN = "field_";

    /** Go's zero time, in the year 1. */
    private static final long SECONDS_MIN = -62_135_596_800L;
    /** The end of the year 9999. */
    private static final long SECONDS_MAX = 253_402_300_799L;

    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final DecodeBudget budget = new DecodeBudget();

    private ProtobufReader() {}

    static Node read(Bytes value) throws Undecodable {
        try {
            return new ProtobufReader().envelope(value.slice(MAGIC.length(), value.length()));
        } catch (ProtoFormatException malformed) {
            throw new Undecodable("it is not well-formed protobuf");
        }
    }

    private Node envelope(Bytes bytes) throws Undecodable {
        WireFields envelope = new WireFields(bytes, budget, 0);
        WireFields type = new WireFields(envelope.takeBytes(1), budget, 0);
        String apiVersion = type.takeBytes(1).toUtf8();
        String kind = type.takeBytes(2).toUtf8();
        Bytes object = envelope.takeBytes(2);
        boolean plain = envelope.takeBytes(3).isEmpty() && envelope.takeBytes(4).isEmpty(); // encoding, content type
        if (apiVersion.isEmpty()
                || kind.isEmpty()
                || !plain
                || !envelope.left().isEmpty()
                || !type.left().isEmpty()) {
            throw new Undecodable("its envelope is not one that Kubernetes stores");
        }
        Map<Integer, Field> schema = Schema.kind(apiVersion, kind);
        Map<String, Node> fields = schema == null ? unknownKind(object) : message(schema, object, 1);
        fields.put("apiVersion", new Node.Text(apiVersion));
        fields.put("kind", new Node.Text(kind));
        return new Node.Mapping(fields);
    }

    /** Every stored kind so far has its metadata in field 1. */
    private Map<String, Node> unknownKind(Bytes object) throws Undecodable {
        Field metadata =
                new Field(1, "metadata", Shape.POINTER, Schema.Type.MESSAGE, Schema.objectMeta(), Omission.OMITEMPTY);
        try {
            return message(Map.of(1, metadata), object, 1);
        } catch (ProtoFormatException somethingElse) {
            return message(Map.of(), object, 1);
        }
    }

    private Map<String, Node> message(Map<Integer, Field> schema, Bytes bytes, int depth) throws Undecodable {
        WireFields wire = new WireFields(bytes, budget, depth);
        Map<String, Node> fields = new LinkedHashMap<>();
        for (Field field : schema.values()) {
            Node node = field(field, wire, depth);
            if (field.isEmbedded()) {
                // The numbers of an embedded message are its own.
                node.fields()
                        .forEach((name, each) -> fields.put(
                                name.startsWith(UNKNOWN)
                                        ? UNKNOWN + field.number() + "_" + name.substring(UNKNOWN.length())
                                        : name,
                                each));
            } else if (!isOmitted(field, node, depth)) {
                budget.spend(depth);
                fields.put(field.name(), node);
            }
        }
        for (Map.Entry<Integer, List<Value>> unknown : wire.left().entrySet()) {
            List<Node> nodes = new ArrayList<>();
            for (Value value : unknown.getValue()) nodes.add(guess(value, depth));
            fields.put(UNKNOWN + unknown.getKey(), nodes.size() == 1 ? nodes.getFirst() : new Node.Sequence(nodes));
        }
        return fields;
    }

    private Node field(Field field, WireFields wire, int depth) throws Undecodable {
        int wireType = field.shape() == Shape.MAP ? Wire.BYTES : wireType(field.type());
        boolean repeated = field.shape() == Shape.LIST || field.shape() == Shape.MAP;
        List<Value> values = repeated ? wire.takeAll(field.number(), wireType) : wire.takeOne(field.number(), wireType);
        if (values.isEmpty()) {
            boolean nil = field.shape() != Shape.ONE || field.type() == Schema.Type.BYTES;
            return nil ? new Node.Null() : value(field, Value.ZERO, depth);
        }
        return switch (field.shape()) {
            case ONE, POINTER -> value(field, values.getFirst(), depth);
            case LIST -> {
                List<Node> elements = new ArrayList<>();
                for (Value value : values) elements.add(value(field, value, depth + 1));
                yield new Node.Sequence(elements);
            }
            case MAP -> map(field, values, depth + 1);
        };
    }

    static int wireType(Schema.Type type) {
        return type == Schema.Type.INT || type == Schema.Type.BOOL ? Wire.VARINT : Wire.BYTES;
    }

    private Node map(Field field, List<Value> entries, int depth) throws Undecodable {
        Map<String, Node> fields = new LinkedHashMap<>();
        for (Value each : entries) {
            WireFields entry = new WireFields(each.bytes(), budget, depth);
            String name = entry.takeBytes(1).toUtf8();
            Node node = value(field, entry.take(2, wireType(field.type())), depth);
            if (fields.put(name, entry.left().isEmpty() ? node : guess(each, depth)) != null) {
                throw new Undecodable("it repeats a field");
            }
        }
        return new Node.Mapping(fields);
    }

    private boolean isOmitted(Field field, Node node, int depth) throws Undecodable {
        if (field.omission() == Omission.NEVER) return false;
        if (field.shape() != Shape.ONE) return !node.exists();
        return switch (field.type()) {
            case STRING, BYTES -> node.text().isEmpty();
            case BOOL -> node.text().equals("false");
            case INT -> node.text().equals("0");
            case STRINGS -> node.elements().isEmpty();
            case TIME, MICROTIME, QUANTITY, INTORSTRING, JSON, MESSAGE ->
                field.omission() == Omission.OMITZERO && node.equals(value(field, Value.ZERO, depth));
        };
    }

    private Node value(Field field, Value value, int depth) throws Undecodable {
        return switch (field.type()) {
            case STRING -> new Node.Text(value.bytes().toUtf8());
            case BOOL -> new Node.Literal(Boolean.toString(value.number() != 0));
            case INT -> new Node.Literal(Long.toString(value.number()));
            case BYTES -> base64(value.bytes());
            case MESSAGE -> new Node.Mapping(message(field.message(), value.bytes(), depth + 1));
            case TIME, MICROTIME, QUANTITY, INTORSTRING, JSON, STRINGS -> {
                WireFields wire = new WireFields(value.bytes(), budget, depth);
                Node node = unwrap(field.type(), wire, depth);
                yield wire.left().isEmpty() ? node : guess(value, depth);
            }
        };
    }

    /** The types that protobuf has as messages, and JSON as something simpler. */
    private Node unwrap(Schema.Type type, WireFields wire, int depth) throws Undecodable {
        if (type == Schema.Type.TIME || type == Schema.Type.MICROTIME) return time(wire, type == Schema.Type.MICROTIME);
        if (type == Schema.Type.INTORSTRING) {
            Node number = new Node.Literal(Long.toString(wire.takeNumber(2)));
            Node text = new Node.Text(wire.takeBytes(3).toUtf8());
            return wire.takeNumber(1) == 0 ? number : text;
        }
        if (type == Schema.Type.STRINGS) {
            return new Node.Sequence(wire.takeAll(1, Wire.BYTES).stream()
                    .<Node>map(each -> new Node.Text(each.bytes().toUtf8()))
                    .toList());
        }
        Bytes content = wire.takeBytes(1);
        if (type == Schema.Type.QUANTITY) return new Node.Text(content.isEmpty() ? "0" : content.toUtf8());
        return content.isEmpty() ? new Node.Null() : TreeReader.json(content, budget, depth + 1);
    }

    private static Node time(WireFields wire, boolean micros) throws Undecodable {
        if (wire.left().isEmpty()) return new Node.Null();
        long seconds = wire.takeNumber(1);
        long nanos = wire.takeNumber(2);
        if (seconds < SECONDS_MIN || seconds > SECONDS_MAX || nanos < 0 || nanos >= 1_000_000_000) {
            throw new Undecodable("it has a time outside the years 1 to 9999");
        }
        if (seconds == SECONDS_MIN) return new Node.Null();
        return new Node.Text(
                micros
                        ? MICROS.format(Instant.ofEpochSecond(seconds, nanos))
                        : Instant.ofEpochSecond(seconds).toString());
    }

    /**
     * Shows a field that the schema lacks. Strings, bytes and messages share a wire type, so the content decides.
     * Printable bytes count as a message only if they begin with a line feed, which is also the tag of field 1.
     */
    private Node guess(Value value, int depth) throws Undecodable {
        if (value.wireType() == Wire.VARINT) return new Node.Literal(Long.toString(value.number()));
        Bytes bytes = value.bytes();
        if (value.wireType() != Wire.BYTES) return base64(bytes);
        boolean text = Plain.isText(bytes);
        if (isMessage(bytes) && (!text || bytes.at(0) == '\n')) {
            return new Node.Mapping(message(Map.of(), bytes, depth + 1));
        }
        return text ? new Node.Text(bytes.toUtf8()) : base64(bytes);
    }

    private static boolean isMessage(Bytes bytes) {
        ProtoReader reader = new ProtoReader(bytes);
        try {
            for (int tag; (tag = reader.next()) != 0; ) reader.skip(tag);
            return !bytes.isEmpty();
        } catch (ProtoFormatException somethingElse) {
            return false;
        }
    }

    private static Node base64(Bytes bytes) {
        return new Node.Text(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }
}
