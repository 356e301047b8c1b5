package io.binnacle.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads one document of JSON or CBOR within a budget. Jackson's errors may quote a secret, so they are dropped. */
final class TreeReader {
    private static final int TAG_BASE64 = 22;

    /** Numbers stay text, so their length costs nothing. No name outlives its document in a shared table. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** By default Jackson reads "undefined" as null, a simple value as a number, and a negative bignum off by one. */
    private static final CBORFactory CBOR = CBORFactory.builder()
            .enable(CBORParser.Feature.READ_UNDEFINED_AS_EMBEDDED_OBJECT)
            .enable(CBORParser.Feature.READ_SIMPLE_VALUE_AS_EMBEDDED_OBJECT)
            .enable(CBORParser.Feature.DECODE_USING_STANDARD_NEGATIVE_BIGINT_ENCODING)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final JsonParser parser;
    private final DecodeBudget budget;

    private TreeReader(JsonParser parser, DecodeBudget budget) {
        this.parser = parser;
        this.budget = budget;
    }

    static Node json(Bytes json, DecodeBudget budget, int depth) throws Undecodable {
        try (JsonParser parser = JSON.createParser(
                StandardCharsets.UTF_8.newDecoder().decode(json.asByteBuffer()).toString())) {
            return new TreeReader(parser, budget).document(depth);
        } catch (IOException malformed) {
            throw new Undecodable("it is not well-formed JSON");
        }
    }

    static Node cbor(Bytes value) throws Undecodable {
        try (JsonParser parser = CBOR.createParser(value.array(), value.offset(), value.length())) {
            return new TreeReader(parser, new DecodeBudget()).document(0);
        } catch (IOException malformed) {
            throw new Undecodable("it is not the CBOR that Kubernetes writes");
        }
    }

    private Node document(int depth) throws IOException, Undecodable {
        parser.nextToken();
        Node node = value(depth);
        if (parser.nextToken() != null) throw new IOException("something follows");
        return node;
    }

    private Node value(int depth) throws IOException, Undecodable {
        budget.spend(depth);
        return switch (parser.currentToken()) {
            case START_OBJECT -> mapping(depth);
            case START_ARRAY -> sequence(depth);
            case VALUE_STRING -> new Node.Text(whole(parser.getText()));
            case VALUE_EMBEDDED_OBJECT -> new Node.Text(byteString((CBORParser) parser));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                new Node.Literal(parser instanceof CBORParser ? binaryNumber() : parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> new Node.Literal(parser.getText());
            case VALUE_NULL -> new Node.Null();
            case null, default -> throw new IOException("a value is missing");
        };
    }

    private Node mapping(int depth) throws IOException, Undecodable {
        Map<String, Node> fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = whole(parser.currentName());
            parser.nextToken();
            if (fields.put(name, value(depth + 1)) != null) throw new Undecodable("it repeats a field");
        }
        return new Node.Mapping(fields);
    }

    private Node sequence(int depth) throws IOException, Undecodable {
        List<Node> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) elements.add(value(depth + 1));
        return new Node.Sequence(elements);
    }

    /** Half of a surrogate pair would change when the text is shown or written back. */
    private static String whole(String text) throws IOException {
        if (text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE)) return text;
        throw new IOException("half a character");
    }

    /** Kubernetes writes texts as byte strings, and marks those that are bytes. */
    private static String byteString(CBORParser cbor) throws IOException {
        if (!(cbor.getEmbeddedObject() instanceof byte[] bytes)) throw new IOException("no value of Kubernetes");
        return cbor.getCurrentTag() == TAG_BASE64
                ? Base64.getEncoder().encodeToString(bytes)
                : Bytes.of(bytes).toUtf8();
    }

    private String binaryNumber() throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) return Long.toString(parser.getLongValue());
        if (parser.getNumberType() == JsonParser.NumberType.BIG_DECIMAL || !Double.isFinite(parser.getDoubleValue())) {
            throw new IOException("no number of Kubernetes");
        }
        return JsonWriter.number(BigDecimal.valueOf(parser.getDoubleValue()));
    }
}
