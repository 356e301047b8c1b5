package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the CBOR (RFC 8949) that Kubernetes writes: lengths are definite, and texts are byte strings. */
final class CborReader {
    /** The tag "self-described CBOR". */
    static final Bytes MAGIC = Bytes.of(new byte[] {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7});

    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;
    private static final int TAG_BASE64 = 22;

    private final Bytes value;
    private final DecodeBudget budget = new DecodeBudget();
    private int at = MAGIC.length();

    private CborReader(Bytes value) {
        this.value = value;
    }

    static Node read(Bytes value) throws Undecodable {
        CborReader reader = new CborReader(value);
        Node node = reader.item(0);
        if (reader.at < value.length()) throw malformed();
        return node;
    }

    private Node item(int depth) throws Undecodable {
        budget.spend(depth);
        int head = head();
        long argument = argument(head);
        return switch (head >> 5) {
            case UNSIGNED -> new Node.Literal(Long.toUnsignedString(argument));
            case NEGATIVE ->
                new Node.Literal(
                        new BigInteger(Long.toUnsignedString(argument)).not().toString());
            case BYTES, TEXT -> new Node.Text(take(argument).toUtf8());
            case ARRAY -> sequence(length(argument), depth);
            case MAP -> mapping(length(argument), depth);
            case TAG -> tagged(argument);
            default -> simple(head & 0x1f, argument);
        };
    }

    private Node sequence(int length, int depth) throws Undecodable {
        List<Node> elements = new ArrayList<>();
        for (int i = 0; i < length; i++) elements.add(item(depth + 1));
        return new Node.Sequence(elements);
    }

    private Node mapping(int length, int depth) throws Undecodable {
        Map<String, Node> fields = new LinkedHashMap<>();
        for (int i = 0; i < length; i++) {
            if (!(item(depth + 1) instanceof Node.Text name)) throw malformed();
            if (fields.put(name.text(), item(depth + 1)) != null) throw new Undecodable("it repeats a field");
        }
        return new Node.Mapping(fields);
    }

    private Node tagged(long tag) throws Undecodable {
        int head = head();
        if (tag != TAG_BASE64 || head >> 5 != BYTES) throw malformed();
        return new Node.Text(
                Base64.getEncoder().encodeToString(take(argument(head)).toByteArray()));
    }

    private static Node simple(int kind, long bits) throws Undecodable {
        return switch (kind) {
            case 20 -> new Node.Literal("false");
            case 21 -> new Node.Literal("true");
            case 22 -> new Node.Null();
            case 25 -> number(Float.float16ToFloat((short) bits));
            case 26 -> number(Float.intBitsToFloat((int) bits));
            case 27 -> number(Double.longBitsToDouble(bits));
            default -> throw malformed();
        };
    }

    private static Node number(double number) throws Undecodable {
        if (!Double.isFinite(number)) throw malformed();
        return new Node.Literal(JsonWriter.number(BigDecimal.valueOf(number)));
    }

    private int head() throws Undecodable {
        return take(1).at(0) & 0xff;
    }

    private long argument(int head) throws Undecodable {
        int size = head & 0x1f;
        if (size < 24) return size;
        if (size > 27) throw malformed();
        Bytes digits = take(1L << (size - 24));
        long argument = 0;
        for (int i = 0; i < digits.length(); i++) argument = argument << 8 | (digits.at(i) & 0xff);
        return argument;
    }

    private Bytes take(long count) throws Undecodable {
        int from = at;
        at += length(count);
        return value.slice(from, at);
    }

    /** Checks a length against the remaining input, in which each element takes at least a byte. */
    private int length(long count) throws Undecodable {
        if (count < 0 || count > value.length() - at) throw malformed();
        return (int) count;
    }

    private static Undecodable malformed() {
        return new Undecodable("it is not the CBOR that Kubernetes writes");
    }
}
