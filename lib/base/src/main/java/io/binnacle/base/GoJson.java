package io.binnacle.base;

import java.math.BigDecimal;
import java.util.Locale;

/** JSON strings and numbers as etcd writes them, which differs from common libraries in escapes and exponents. */
public final class GoJson {

    private GoJson() {}

    /**
     * Appends the text as a quoted string. In addition to the escapes JSON requires, {@code <}, {@code >}, {@code &},
     * U+2028 and U+2029 are escaped with lower-case hex digits, as is U+FFFD, which replaces invalid text.
     */
    public static StringBuilder quote(StringBuilder to, String text) {
        return quote(to, text, true);
    }

    /** Appends a quoted string with only the escapes JSON requires, as in etcd's log lines. */
    public static StringBuilder quotePlainly(StringBuilder to, String text) {
        return quote(to, text, false);
    }

    private static StringBuilder quote(StringBuilder to, String text, boolean forPages) {
        to.append('"');
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            switch (c) {
                case '"' -> to.append("\\\"");
                case '\\' -> to.append("\\\\");
                case '\n' -> to.append("\\n");
                case '\r' -> to.append("\\r");
                case '\t' -> to.append("\\t");
                case '\b' -> to.append("\\b");
                case '\f' -> to.append("\\f");
                case '<', '>', '&', '\u2028', '\u2029' -> {
                    if (forPages) {
                        escape(to, c);
                    } else {
                        to.append(c);
                    }
                }
                default -> {
                    if (c < 0x20) {
                        escape(to, c);
                    } else if (Character.isLowSurrogate(c)
                            && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)))) {
                        escape(to, '\ufffd');
                    } else {
                        to.append(c);
                    }
                }
            }
        }
        return to.append('"');
    }

    private static void escape(StringBuilder to, char c) {
        to.append("\\u").append(String.format(Locale.ROOT, "%04x", (int) c));
    }

    /** Formats a number as Go's JSON encoder does. */
    public static String number(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        int magnitude = shortest.precision() - shortest.scale() - 1; // the exponent in scientific notation
        if (shortest.signum() == 0 || (magnitude >= -6 && magnitude < 21)) return shortest.toPlainString();
        String digits = shortest.unscaledValue().abs().toString();
        String mantissa = digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1);
        return (shortest.signum() < 0 ? "-" : "")
                + mantissa
                + (magnitude < 0 ? "e-" : "e+")
                + String.format(Locale.ROOT, "%02d", Math.abs(magnitude));
    }
}
