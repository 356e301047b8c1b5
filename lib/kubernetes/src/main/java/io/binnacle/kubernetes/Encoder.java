package io.binnacle.kubernetes;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.kubernetes.Schema.Field;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Stores an object in Kubernetes' formats, for invented data: a built-in kind as protobuf, and any other as JSON. It
 * neither validates nor fills in defaults, so it is not fit to edit a real cluster.
 */
public final class Encoder {
    private final ProtoWriter out = new ProtoWriter(1024);

    private Encoder() {}

    /** The value for an object, which must have only fields that its kind has. */
    public static Bytes encode(Node.Mapping object) {
        String apiVersion = object.get("apiVersion").text();
        String kind = object.get("kind").text();
        Map<Integer, Field> schema = Schema.kind(apiVersion, kind);
        if (schema == null) return Bytes.utf8(JsonPrinter.compact(object));
        Encoder encoder = new Encoder();
        ProtoWriter out = encoder.out;
        out.raw(ProtobufReader.MAGIC);
        int type = out.begin(1);
        out.unlessEmpty(1, apiVersion);
        out.unlessEmpty(2, kind);
        out.end(type);
        int message = out.begin(2);
        encoder.message(schema, object.without("apiVersion").without("kind"));
        out.end(message);
        return out.take();
    }

    private void message(Map<Integer, Field> schema, Node node) {
        Set<String> left = new HashSet<>(node.fields().keySet());
        fields(schema, node, left);
        Check.that(left.isEmpty(), "the schema lacks the fields %s", left);
    }

    private void fields(Map<Integer, Field> schema, Node parent, Set<String> left) {
        for (Field field : schema.values()) {
            if (field.isEmbedded()) {
                int begun = out.begin(field.number());
                fields(field.message(), parent, left);
                out.end(begun);
            } else if (left.remove(field.name()) && parent.get(field.name()).exists()) {
                field(field, parent.get(field.name()));
            }
        }
    }

    private void field(Field field, Node node) {
        switch (field.shape()) {
            case ONE, POINTER -> value(field, field.number(), node);
            case LIST -> node.elements().forEach(each -> value(field, field.number(), each));
            case MAP ->
                node.fields().forEach((name, each) -> {
                    int entry = out.begin(field.number());
                    out.unlessEmpty(1, name);
                    value(field, 2, each);
                    out.end(entry);
                });
        }
    }

    private void value(Field field, int number, Node node) {
        if (field.type() == Schema.Type.INT || field.type() == Schema.Type.BOOL) {
            out.varintField(number, node.text().equals("true") ? 1 : node.whole());
            return;
        }
        int begun = out.begin(number);
        switch (field.type()) {
            case STRING, INT, BOOL -> out.raw(Bytes.utf8(node.text()));
            case BYTES -> out.raw(Bytes.of(Base64.getDecoder().decode(node.text())));
            case MESSAGE -> message(field.message(), node);
            case QUANTITY -> out.unlessEmpty(1, node.text());
            case JSON -> out.unlessEmpty(1, JsonPrinter.compact(node));
            case STRINGS -> node.elements().forEach(each -> out.bytesField(1, Bytes.utf8(each.text())));
            case TIME, MICROTIME -> {
                Instant time = Check.present(node.time());
                out.varintField(1, time.getEpochSecond());
                out.varintField(2, time.getNano());
            }
            case INTORSTRING -> {
                out.unlessFalse(1, node instanceof Node.Text);
                out.unlessZero(2, node.whole());
                out.unlessEmpty(3, node instanceof Node.Text ? node.text() : "");
            }
        }
        out.end(begun);
    }
}
