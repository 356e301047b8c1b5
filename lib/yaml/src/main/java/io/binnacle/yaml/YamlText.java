package io.binnacle.yaml;

import io.binnacle.base.json.JsonWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Parses the first YAML document into JSON values. Plain scalars follow YAML 1.1, as in Go's YAML library ({@code yes},
 * {@code 010}, {@code 1_0}, {@code <<}). Values are maps sorted by key, lists, strings, booleans, numbers and null.
 */
public final class YamlText {

    /** Thrown for text that is not YAML. The message matches Go's. */
    public static final class Malformed extends IOException {
        private static final long serialVersionUID = 1;

        private Malformed(String message) {
            super(message);
        }
    }

    private static final int NODES_MAX = 100_000;
    private static final int DEPTH_MAX = 100;
    private static final String MERGE = "<<";
    private static final List<String> NULLS = List.of("", "~", "null", "Null", "NULL");
    private static final List<String> TRUES =
            List.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final List<String> FALSES =
            List.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern INTEGER =
            Pattern.compile("[-+]?(0x[0-9a-fA-F]+|0b[01]+|0o[0-7]+|0[0-7]*|[1-9][0-9]*)");
    private static final Pattern FRACTION = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

    private int nodes;

    private YamlText() {}

    /**
     * Returns the first document's value, or null for empty input.
     *
     * @throws Malformed with etcd's message if the YAML is invalid
     */
    public static @Nullable Object read(String text) throws Malformed {
        try {
            Iterator<Node> documents = new Compose(LoadSettings.builder()
                            .setLabel("configuration")
                            .setMaxAliasesForCollections(NODES_MAX)
                            .build())
                    .composeAllFromString(text)
                    .iterator();
            return documents.hasNext() ? new YamlText().value(documents.next(), 0) : null;
        } catch (MarkedYamlEngineException wrong) {
            String alias = "found undefined alias ";
            if (wrong.getProblem().startsWith(alias)) {
                throw malformed("unknown anchor '" + wrong.getProblem().substring(alias.length()) + "' referenced");
            }
            throw malformed(place(wrong) + words(wrong));
        } catch (YamlEngineException wrong) {
            throw malformed(String.valueOf(wrong.getMessage()));
        }
    }

    /** The text of a YAML file, which may be UTF-16 if it begins with that mark. */
    public static String decode(byte[] bytes) throws Malformed {
        try (Reader in = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            StringWriter text = new StringWriter();
            in.transferTo(text);
            return text.toString();
        } catch (IOException invalid) {
            throw malformed("invalid leading UTF-8 octet");
        }
    }

    private static Malformed malformed(String why) {
        return new Malformed("error converting YAML to JSON: yaml: " + why);
    }

    /** Go's library numbers lines from zero for parser errors and from one for scanner errors, and omits line zero. */
    private static String place(MarkedYamlEngineException wrong) {
        int problem = line(wrong.getProblemMark().orElse(null));
        int line = problem > 0 && wrong instanceof ScannerException ? problem + 1 : problem;
        if (line == 0) line = line(wrong.getContextMark().orElse(null));
        return line == 0 ? "" : "line " + line + ": ";
    }

    private static int line(@Nullable Mark mark) {
        return mark == null ? 0 : mark.getLine();
    }

    /** Returns the Go library's message for the error if it is known, otherwise our library's. */
    private static String words(MarkedYamlEngineException wrong) {
        String problem = wrong.getProblem();
        boolean sequence = String.valueOf(wrong.getContext()).contains("block collection")
                || String.valueOf(wrong.getContext()).contains("block sequence");
        if (problem.startsWith("expected ',' or ']'")) return "did not find expected ',' or ']'";
        if (problem.startsWith("expected ',' or '}'")) return "did not find expected ',' or '}'";
        if (problem.contains("cannot start any token")) return "found character that cannot start any token";
        if (problem.startsWith("mapping values are not allowed")) {
            return "mapping values are not allowed in this context";
        }
        if (problem.startsWith("expected <block end>")) {
            return sequence ? "did not find expected '-' indicator" : "did not find expected key";
        }
        if (problem.startsWith("expected the node content")) return "did not find expected node content";
        if (problem.startsWith("expected '<document start>'")) return "did not find expected <document start>";
        return problem;
    }

    private @Nullable Object value(Node node, int depth) throws Malformed {
        // An alias reuses a node, so a short document can expand to a huge or infinite value.
        if (++nodes > NODES_MAX || depth > DEPTH_MAX) throw malformed("document contains excessive aliasing");
        return switch (node) {
            case MappingNode mapping -> map(mapping, depth);
            case SequenceNode sequence -> {
                List<@Nullable Object> list = new ArrayList<>();
                for (Node each : sequence.getValue()) list.add(value(each, depth + 1));
                yield list;
            }
            case ScalarNode scalar -> scalar(scalar);
            default -> throw malformed("unknown kind of value");
        };
    }

    private Map<String, @Nullable Object> map(MappingNode mapping, int depth) throws Malformed {
        Map<String, @Nullable Object> map = new TreeMap<>();
        Map<String, @Nullable Object> merged = new TreeMap<>();
        for (NodeTuple pair : mapping.getValue()) {
            Object key = value(pair.getKeyNode(), depth + 1);
            Object value = value(pair.getValueNode(), depth + 1);
            boolean merges = MERGE.equals(key)
                    && pair.getKeyNode() instanceof ScalarNode scalar
                    && scalar.getScalarStyle() == ScalarStyle.PLAIN;
            if (merges) {
                merge(merged, value);
            } else {
                map.put(keyOf(key), value);
            }
        }
        merged.forEach(map::putIfAbsent);
        return map;
    }

    /** Merges in the entries of one or more maps; earlier maps win. */
    private static void merge(Map<String, @Nullable Object> merged, @Nullable Object from) throws Malformed {
        switch (from) {
            case Map<?, ?> one -> one.forEach((key, value) -> merged.putIfAbsent((String) key, value));
            case List<?> many -> {
                for (Object each : many) merge(merged, each);
            }
            case null, default -> throw malformed("map merge requires map or sequence of maps as the value");
        }
    }

    private static String keyOf(@Nullable Object key) throws Malformed {
        return switch (key) {
            case String text -> text;
            case Boolean bool -> bool.toString();
            case BigDecimal number -> JsonWriter.number(number);
            case null, default -> throw malformed("unsupported map key");
        };
    }

    /** Resolves plain scalars here, because the engine's YAML 1.2 rules do not apply. */
    private static @Nullable Object scalar(ScalarNode scalar) {
        String text = scalar.getValue();
        return scalar.getScalarStyle() == ScalarStyle.PLAIN ? plain(text) : text;
    }

    /** What a scalar without quotes stands for. */
    public static @Nullable Object plain(String text) {
        if (NULLS.contains(text)) return null;
        if (TRUES.contains(text)) return true;
        if (FALSES.contains(text)) return false;
        return number(text);
    }

    private static Object number(String text) {
        String digits = text.replace("_", "");
        if (text.startsWith("_") || digits.isEmpty()) return text;
        if (INTEGER.matcher(digits).matches()) {
            BigInteger number = integer(digits);
            // Go treats an integer that does not fit in 64 bits as a floating-point number.
            return number.bitLength() <= (number.signum() < 0 ? 63 : 64)
                    ? new BigDecimal(number)
                    : new BigDecimal(Double.toString(number.doubleValue()));
        }
        if (!FRACTION.matcher(digits).matches()) return text;
        double value = Double.parseDouble(digits);
        return Double.isInfinite(value) ? text : new BigDecimal(Double.toString(value));
    }

    private static BigInteger integer(String word) {
        boolean negative = word.startsWith("-");
        String digits = word.startsWith("-") || word.startsWith("+") ? word.substring(1) : word;
        BigInteger number;
        if (digits.startsWith("0x")) {
            number = new BigInteger(digits.substring(2), 16);
        } else if (digits.startsWith("0b")) {
            number = new BigInteger(digits.substring(2), 2);
        } else if (digits.startsWith("0o") && digits.length() > 2) {
            number = new BigInteger(digits.substring(2), 8);
        } else if (digits.length() > 1 && digits.startsWith("0")) {
            number = new BigInteger(digits, 8);
        } else {
            number = new BigInteger(digits);
        }
        return negative ? number.negate() : number;
    }
}
