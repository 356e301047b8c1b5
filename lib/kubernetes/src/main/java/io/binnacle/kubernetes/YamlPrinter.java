package io.binnacle.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.text.GoNumbers;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes a tree as the YAML that kubectl prints, byte for byte. */
public final class YamlPrinter {
    /** A text folds at its first single space after this column. */
    private static final int WIDTH = 80;

    private static final int INDENT = 2;
    /** A longer key, or one of several lines, follows a question mark. */
    private static final int SIMPLE_KEY_BYTES_MAX = 128;
    /** The indent of a key, which never folds. */
    private static final int UNFOLDED = -1;

    private static final String ESCAPED = "\0\7\b\t\n\13\f\r\33\"\\\u0085\u00a0\u2028\u2029";
    private static final String ESCAPES = "0abtnvfre\"\\N_LP";

    private final StringBuilder out = new StringBuilder();
    private int column;

    private YamlPrinter() {}

    /** One document. */
    public static String print(Node node) {
        YamlPrinter printer = new YamlPrinter();
        printer.value(node, 0);
        printer.newLine(0);
        return Plain.bounded(printer.out);
    }

    /** Whether a printed document was too long, and lacks its end. */
    public static boolean isCut(String document) {
        return Plain.isFull(document);
    }

    /** Begins at the cursor. Further lines have the indent. */
    private void value(Node node, int indent) {
        switch (node) {
            case Node.Mapping(Map<String, Node> fields) -> mapping(fields, indent);
            case Node.Sequence(List<Node> elements) -> sequence(elements, indent);
            case Node.Text(String text) -> text(text, indent);
            case Node.Literal(String text) -> write(literal(text));
            case Node.Null() -> write("null");
        }
    }

    private void mapping(Map<String, Node> fields, int indent) {
        if (fields.isEmpty()) write("{}");
        // NaturalOrder is not transitive. List.sort may throw on such an order, but a TreeMap does not.
        Map<String, Node> sorted = new TreeMap<>(NaturalOrder::compare);
        sorted.putAll(fields);
        boolean first = true;
        for (Map.Entry<String, Node> field : sorted.entrySet()) {
            if (!first) newLine(indent);
            first = false;
            field(field.getKey(), field.getValue(), indent);
        }
    }

    private void field(String name, Node value, int indent) {
        if (name.getBytes(UTF_8).length > SIMPLE_KEY_BYTES_MAX || name.chars().anyMatch(YamlStyle::isBreak)) {
            write("? ");
            text(name, indent + INDENT);
            newLine(indent);
            write(": ");
            value(value, indent + INDENT);
            return;
        }
        text(name, UNFOLDED);
        write(":");
        int inner = value.elements().isEmpty() ? indent + INDENT : indent;
        if (value.elements().isEmpty() && value.fields().isEmpty()) {
            write(" ");
        } else {
            newLine(inner);
        }
        value(value, inner);
    }

    private void sequence(List<Node> elements, int indent) {
        if (elements.isEmpty()) write("[]");
        for (int i = 0; i < elements.size(); i++) {
            if (i > 0) newLine(indent);
            write("- ");
            value(elements.get(i), indent + INDENT);
        }
    }

    private void text(String text, int indent) {
        YamlStyle style = YamlStyle.of(text);
        switch (style) {
            case PLAIN -> flow(text, style, "", indent);
            case SINGLE_QUOTED -> flow(text, style, "'", indent);
            case DOUBLE_QUOTED -> flow(text, style, "\"", indent);
            case LITERAL -> block(text, indent);
        }
    }

    private void flow(String text, YamlStyle style, String quote, int indent) {
        write(quote);
        boolean escapes = style == YamlStyle.DOUBLE_QUOTED;
        for (int at = 0; at < text.length() && !Plain.isFull(out); at = text.offsetByCodePoints(at, 1)) {
            int c = text.codePointAt(at);
            boolean folds = c == ' '
                    && indent != UNFOLDED
                    && column > WIDTH
                    && at > 0
                    && at < text.length() - 1
                    && text.charAt(at - 1) != ' '
                    && (escapes || text.charAt(at + 1) != ' ');
            if (folds) {
                newLine(indent);
                if (text.charAt(at + 1) == ' ') write("\\");
            } else if (escapes) {
                escaped(c);
            } else {
                character(c, indent);
                if (c == '\'' && style == YamlStyle.SINGLE_QUOTED) write("'");
            }
        }
        write(quote);
    }

    private void escaped(int c) {
        if (YamlStyle.isPrintable(c) && !YamlStyle.isBreak(c) && c != '"' && c != '\\') {
            out.appendCodePoint(c);
            column++;
        } else if (ESCAPED.indexOf(c) >= 0) {
            write("\\" + ESCAPES.charAt(ESCAPED.indexOf(c)));
        } else {
            write(String.format(c <= 0xff ? "\\x%02X" : c <= 0xffff ? "\\u%04X" : "\\U%08X", c));
        }
    }

    private void block(String text, int indent) {
        int last = text.length() - 1;
        write(text.charAt(0) == ' ' || YamlStyle.isBreak(text.charAt(0)) ? "|" + INDENT : "|");
        if (!YamlStyle.isBreak(text.charAt(last))) {
            write("-");
        } else if (last == 0 || YamlStyle.isBreak(text.charAt(last - 1))) {
            write("+");
        }
        newLine(0);
        for (int at = 0; at <= last && !Plain.isFull(out); at++) character(text.charAt(at), indent);
    }

    /** Writes a character as it is. After a line break, it indents the line unless that is empty. */
    private void character(int c, int indent) {
        boolean breaks = YamlStyle.isBreak(c);
        if (column == 0 && !breaks && indent != UNFOLDED) newLine(indent);
        out.appendCodePoint(c);
        column = breaks ? 0 : column + 1;
    }

    private void newLine(int indent) {
        if (Plain.isFull(out)) return;
        if (column > 0) out.append('\n');
        out.repeat(' ', indent);
        column = indent;
    }

    private void write(String ascii) {
        out.append(ascii);
        column += ascii.length();
    }

    /** kubectl reads a number that is no 64-bit integer as a double, and prints that with Go's shortest {@code %g}. */
    private static String literal(String text) {
        boolean small = text.length() < 19 && text.chars().allMatch(c -> c == '-' || Character.isDigit(c));
        if (small || text.equals("true") || text.equals("false") || new Node.Literal(text).whole() != 0) return text;
        double number = Double.parseDouble(text);
        if (Double.isInfinite(number)) return text;
        BigDecimal shortest = BigDecimal.valueOf(number).stripTrailingZeros();
        boolean integer = shortest.scale() <= 0 && number >= Long.MIN_VALUE && number < 0x1p64;
        return integer ? shortest.toPlainString() : GoNumbers.format(shortest, -4, 5);
    }
}
