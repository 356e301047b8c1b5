package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonText;
import io.binnacle.base.json.JsonValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads one JSON document within a budget. */
final class JsonReader {
    private static final String MALFORMED = "it is not well-formed JSON";

    private final JsonText text;
    private final DecodeBudget budget;

    private JsonReader(JsonText text, DecodeBudget budget) {
        this.text = text;
        this.budget = budget;
    }

    static Node read(Bytes json, DecodeBudget budget, int depth) throws Undecodable {
        JsonValues values = new JsonValues(Integer.MAX_VALUE);
        values.feed(json);
        values.ended();
        if (!(values.next() instanceof JsonValues.Value document) || !(values.next() instanceof JsonValues.End)) {
            throw new Undecodable(MALFORMED);
        }
        try {
            return new JsonReader(new JsonText(document.json()), budget).value(depth);
        } catch (BadJson quotesTheValue) {
            throw new Undecodable(MALFORMED);
        }
    }

    private Node value(int depth) throws BadJson, Undecodable {
        budget.spend(depth);
        return switch (text.peek()) {
            case '{' -> mapping(depth);
            case '[' -> sequence(depth);
            case '"' -> new Node.Text(text.string());
            default -> {
                String token = text.token();
                yield token.equals("null") ? new Node.Null() : new Node.Literal(token);
            }
        };
    }

    private Node mapping(int depth) throws BadJson, Undecodable {
        Map<String, Node> fields = new LinkedHashMap<>();
        text.take();
        while (text.peek() != '}') {
            if (fields.put(text.string(), value(depth + 1)) != null) throw new Undecodable("it repeats a field");
        }
        text.take();
        return new Node.Mapping(fields);
    }

    private Node sequence(int depth) throws BadJson, Undecodable {
        List<Node> elements = new ArrayList<>();
        text.take();
        while (text.peek() != ']') elements.add(value(depth + 1));
        text.take();
        return new Node.Sequence(elements);
    }
}
