package io.binnacle.kubernetes;

import io.binnacle.base.json.JsonWriter;
import java.util.Map;
import java.util.TreeMap;

/** Writes a tree as JSON. */
final class JsonPrinter {
    private final StringBuilder out = new StringBuilder();
    private final int indent;
    private final boolean likeKubectl;

    private JsonPrinter(int indent, boolean likeKubectl) {
        this.indent = indent;
        this.likeKubectl = likeKubectl;
    }

    /** As kubectl prints an object: with sorted fields, and with markup escaped. */
    static String object(Node node) {
        return new JsonPrinter(4, true).print(node);
    }

    /** With the fields in their own order. */
    static String document(Node node) {
        return new JsonPrinter(2, false).print(node);
    }

    /** On one line, as the API server stores it. */
    static String compact(Node node) {
        return new JsonPrinter(0, true).print(node);
    }

    private String print(Node node) {
        value(node, 0);
        newLine(0);
        return Plain.bounded(out);
    }

    private void value(Node node, int depth) {
        if (Plain.isFull(out)) return;
        switch (node) {
            case Node.Mapping(Map<String, Node> fields) -> mapping(likeKubectl ? new TreeMap<>(fields) : fields, depth);
            case Node.Sequence sequence -> sequence(sequence, depth);
            case Node.Text(String text) -> string(text);
            case Node.Literal(String text) -> out.append(text);
            case Node.Null() -> out.append("null");
        }
    }

    private void mapping(Map<String, Node> fields, int depth) {
        out.append('{');
        String separator = "";
        for (Map.Entry<String, Node> field : fields.entrySet()) {
            out.append(separator);
            separator = ",";
            newLine(depth + 1);
            string(field.getKey());
            out.append(indent == 0 ? ":" : ": ");
            value(field.getValue(), depth + 1);
        }
        if (!fields.isEmpty()) newLine(depth);
        out.append('}');
    }

    private void sequence(Node.Sequence sequence, int depth) {
        out.append('[');
        String separator = "";
        for (Node element : sequence.elements()) {
            out.append(separator);
            separator = ",";
            newLine(depth + 1);
            value(element, depth + 1);
        }
        if (!sequence.elements().isEmpty()) newLine(depth);
        out.append(']');
    }

    private void string(String text) {
        JsonWriter writer = new JsonWriter(out);
        (likeKubectl ? writer : writer.withoutHtmlEscapes()).value(text);
    }

    private void newLine(int depth) {
        if (indent > 0 && !Plain.isFull(out)) out.append('\n').repeat(' ', indent * depth);
    }
}
