package io.binnacle.kubernetes;

import io.binnacle.yaml.YamlText;
import java.util.regex.Pattern;

/** How kubectl writes a string. */
enum YamlStyle {
    PLAIN,
    SINGLE_QUOTED,
    DOUBLE_QUOTED,
    /** Lines after a {@code |}. */
    LITERAL;

    /** No double has more digits before its point. */
    private static final int NUMBER_CHARS_MAX = 310;

    private static final String DAY = "\\d{4}-(0?[1-9]|1[0-2])-(0?[1-9]|[12]\\d|3[01])";
    private static final String CLOCK = "([01]?\\d|2[0-3])(:[0-5]?\\d){2}([.,]\\d+)?";
    /** What YAML 1.1 takes for a time, a sexagesimal number, a special double or a merge. */
    private static final Pattern OTHER_TYPE = Pattern.compile(DAY + "([Tt]" + CLOCK + "(Z|[-+]\\d\\d:\\d\\d)| " + CLOCK
            + ")?|[-+]?\\d[\\d_]*(:[0-5]?\\d)+(\\.[\\d_]*)?|[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)|<<");

    static YamlStyle of(String text) {
        boolean breaks = false;
        boolean spaceAfterBreak = false;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            char before = at == 0 ? 0 : text.charAt(at - 1);
            if (!isPrintable(c) || (before == ' ' && isBreak(c))) return DOUBLE_QUOTED;
            breaks |= isBreak(c);
            spaceAfterBreak |= c == ' ' && isBreak(before);
        }
        if (text.contains("\n")) return text.endsWith(" ") ? DOUBLE_QUOTED : LITERAL;
        if (spaceAfterBreak || readsAsAnotherType(text)) return DOUBLE_QUOTED;
        return breaks || readsAsSyntax(text) ? SINGLE_QUOTED : PLAIN;
    }

    /** Tabs and everything above U+FFFF are escaped too. */
    static boolean isPrintable(int c) {
        return c == '\n'
                || (c >= ' ' && c < 0x7f)
                || (c >= 0xa0 && c < 0xd800)
                || (c >= 0xe000 && c < 0xfffe && c != 0xfeff);
    }

    static boolean isBreak(int c) {
        return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
    }

    private static boolean readsAsAnotherType(String text) {
        return text.length() <= NUMBER_CHARS_MAX
                && (!text.equals(YamlText.plain(text))
                        || OTHER_TYPE.matcher(text).matches());
    }

    private static boolean readsAsSyntax(String text) {
        String padded = text + " ";
        return " #,[]{}&*!|>'\"%@`".indexOf(text.charAt(0)) >= 0
                || text.endsWith(" ")
                || text.startsWith("---")
                || text.startsWith("...")
                || padded.startsWith("- ")
                || padded.startsWith("? ")
                || padded.contains(": ")
                || text.contains(" #");
    }
}
