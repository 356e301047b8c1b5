package io.binnacle.prove.cases;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A run's expected output: lines with variables and placeholders.
 *
 * @param attributes keywords that control the comparison
 */
public record ExpectedText(List<String> lines, List<String> attributes) {
    public static final ExpectedText NOTHING = new ExpectedText(List.of(), List.of());

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\n\t]]");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z0-9]+)}}");
    private static final Map<String, String> FORMS = Map.of(
            "int", "-?[0-9]+",
            "hex", "[0-9a-f]+",
            "hex16", "[0-9a-f]{16}",
            "dec", "-?[0-9]+\\.[0-9]+",
            "dur", "(?:[0-9]+h)?(?:[0-9]+m)?[0-9]+(?:\\.[0-9]+)?(?:ns|µs|ms|s)",
            "size", "[0-9]+(?:\\.[0-9])? (?:B|kB|MB|GB|TB)",
            "ts", "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(?:\\.[0-9]+)?(?:Z|[+-][0-9]{4})",
            "b64", "[A-Za-z0-9+/]+=*",
            "blanks", " {1,2}",
            "any", "[^\n]*");

    public ExpectedText {
        lines = List.copyOf(lines);
        attributes = List.copyOf(attributes);
    }

    /**
     * An output as a section of a case with these attributes, in hex unless it is text. {@code named} puts variables
     * for their values.
     */
    String section(String name, Bytes output, UnaryOperator<String> named) {
        String text = output.toUtf8();
        if (has("prefix")) return name + " prefix\n|" + text.lines().findFirst().orElseThrow() + "\n";
        if (Bytes.utf8(text).equals(output) && !CONTROL.matcher(text).find()) {
            String ending = text.isEmpty() || text.endsWith("\n") ? "" : " noeol";
            return (name + " " + String.join(" ", attributes)).strip() + ending + "\n"
                    + named.apply(text).replaceAll("(?d)(.*)\n|(.+)", "|$1$2\n");
        }
        Matcher parts = Pattern.compile("(?s)(\\$\\{[a-z0-9.]+})|.")
                .matcher(named.apply(new String(output.toByteArray(), StandardCharsets.ISO_8859_1)));
        return name + " hex\n|"
                + parts.replaceAll(part -> part.group(1) != null
                        ? "$1"
                        : "%02x".formatted((int) part.group().charAt(0)))
                + "\n";
    }

    private boolean has(String attribute) {
        return attributes.contains(attribute);
    }

    /** Whether a run may omit this line, which is true of log lines about a single call attempt. */
    private static boolean optional(String line) {
        return line.contains("\"msg\":\"retrying of unary invoker failed\"");
    }

    /** Whether the bytes match the expected output; {@code filled} substitutes values for variables. */
    public boolean matches(byte[] actual, UnaryOperator<String> filled) {
        if (has("hex")) return matchesHex(actual, filled);
        String text = new String(actual, StandardCharsets.UTF_8);
        if (has("unordered")) return matchesUnordered(text, filled);
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            String line = filled.apply(lines.get(i));
            if (line.equals("{{lines}}")) {
                regex.append("(?:[^\n]*\n)*");
                continue;
            }
            String end = i == lines.size() - 1 && has("noeol") ? "" : "\n";
            regex.append(optional(line) ? "(?:" + pattern(line) + end + ")?" : pattern(line) + end);
        }
        if (has("prefix")) regex.append("(?s:.*)");
        return Pattern.compile(regex.toString()).matcher(squeezed(text)).matches();
    }

    private String squeezed(String text) {
        return has("squeeze") ? text.replaceAll(" +", " ").replaceAll("─+", "─") : text;
    }

    private String pattern(String line) {
        String expected = squeezed(line);
        StringBuilder regex = new StringBuilder();
        Matcher matcher = PLACEHOLDER.matcher(expected);
        int from = 0;
        while (matcher.find()) {
            String form = FORMS.get(matcher.group(1));
            if (form == null) continue;
            regex.append(Pattern.quote(expected.substring(from, matcher.start())))
                    .append(form);
            from = matcher.end();
        }
        return regex.append(Pattern.quote(expected.substring(from))).toString();
    }

    private boolean matchesUnordered(String text, UnaryOperator<String> filled) {
        List<String> left = new ArrayList<>(text.isEmpty() ? List.of() : Arrays.asList(text.split("\n", -1)));
        if (!text.isEmpty() && !left.removeLast().isEmpty()) return false;
        for (String line : lines) {
            Pattern pattern = Pattern.compile(pattern(filled.apply(line)));
            int found = -1;
            for (int i = 0; i < left.size() && found < 0; i++) {
                found = pattern.matcher(squeezed(left.get(i))).matches() ? i : -1;
            }
            if (found >= 0) {
                left.remove(found);
            } else if (!optional(line)) {
                return false;
            }
        }
        return left.isEmpty();
    }

    private boolean matchesHex(byte[] actual, UnaryOperator<String> filled) {
        StringBuilder regex = new StringBuilder();
        Pattern variable = Pattern.compile("\\$\\{[^}]*}");
        for (String line : lines) {
            Matcher matcher = variable.matcher(line);
            String hex = matcher.replaceAll(
                    m -> HexFormat.of().formatHex(filled.apply(m.group()).getBytes(StandardCharsets.UTF_8)));
            regex.append(hex.replace("{{any}}", "(?:[0-9a-f]{2})*"));
        }
        return Pattern.compile(regex.toString())
                .matcher(HexFormat.of().formatHex(actual))
                .matches();
    }

    @Override
    public String toString() {
        return String.join("\n", lines) + (attributes.equals(List.of("")) ? "" : " " + attributes);
    }
}
