package io.binnacle.base.text;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Parses and formats Go duration strings. Values are in nanoseconds. */
public final class GoDuration {
    private static final Map<String, Long> UNITS = Map.of(
            "ns",
            1L,
            "us",
            1_000L,
            "µs",
            1_000L,
            "μs",
            1_000L,
            "ms",
            1_000_000L,
            "s",
            1_000_000_000L,
            "m",
            60_000_000_000L,
            "h",
            3_600_000_000_000L);

    private static final Map<String, Long> LONG_UNITS = Map.of("d", 86_400_000_000_000L, "w", 604_800_000_000_000L);

    private GoDuration() {}

    /** Parses a duration such as {@code 1h2m3.5s}, {@code 300ms}, {@code -1s} or {@code 0}. */
    public static long parse(String text) throws GoNumbers.Malformed {
        return parse(text, Map.of());
    }

    /** Like {@link #parse}, but also takes days of 24 hours and weeks, as in {@code 1d12h} or {@code 2w}. */
    public static long parseWithDays(String text) throws GoNumbers.Malformed {
        return parse(text, LONG_UNITS);
    }

    private static long parse(String text, Map<String, Long> moreUnits) throws GoNumbers.Malformed {
        boolean negative = text.startsWith("-");
        String rest = negative || text.startsWith("+") ? text.substring(1) : text;
        if (rest.equals("0")) return 0;
        if (rest.isEmpty()) throw malformed("invalid duration", text);
        long nanos = 0;
        while (!rest.isEmpty()) {
            int number = span(rest, 0, true);
            String digits = rest.substring(0, number);
            if (digits.isEmpty() || digits.equals(".") || digits.indexOf('.') != digits.lastIndexOf('.')) {
                throw malformed("invalid duration", text);
            }
            int end = span(rest, number, false);
            String unit = rest.substring(number, end);
            if (unit.isEmpty()) throw malformed("missing unit in duration", text);
            Long factor = UNITS.containsKey(unit) ? UNITS.get(unit) : moreUnits.get(unit);
            if (factor == null) {
                throw new GoNumbers.Malformed(
                        "time: unknown unit " + GoQuote.quote(unit) + " in duration " + GoQuote.quote(text));
            }
            try {
                nanos = Math.addExact(nanos, times(negative ? "-" + digits : digits, factor));
            } catch (ArithmeticException | NumberFormatException tooLong) {
                throw malformed("invalid duration", text);
            }
            rest = rest.substring(end);
        }
        return nanos;
    }

    /** Avoids {@link BigDecimal} for integers, since its first use adds ten milliseconds or more to program startup. */
    private static long times(String digits, long factor) {
        if (digits.indexOf('.') < 0) return Math.multiplyExact(Long.parseLong(digits), factor);
        return new BigDecimal(digits)
                .multiply(BigDecimal.valueOf(factor))
                .toBigInteger()
                .longValueExact();
    }

    private static int span(String text, int from, boolean number) {
        int at = from;
        while (at < text.length() && ofNumber(text.charAt(at)) == number) at++;
        return at;
    }

    private static boolean ofNumber(char character) {
        return (character >= '0' && character <= '9') || character == '.';
    }

    private static GoNumbers.Malformed malformed(String what, String text) {
        return new GoNumbers.Malformed("time: " + what + " " + GoQuote.ascii(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Formats a duration, for example as {@code 1m0.5s}, {@code 1.366466ms} or {@code 0s}. */
    public static String format(long nanos) {
        if (nanos == 0) return "0s";
        if (nanos == Long.MIN_VALUE) return "-2562047h47m16.854775808s"; // cannot be negated
        if (nanos < 0) return "-" + format(-nanos);
        if (nanos < 1_000) return nanos + "ns";
        if (nanos < 1_000_000) return decimal(nanos, 1_000) + "µs";
        if (nanos < 1_000_000_000) return decimal(nanos, 1_000_000) + "ms";
        long minutes = nanos / 60_000_000_000L;
        String seconds = decimal(nanos % 60_000_000_000L, 1_000_000_000) + "s";
        if (minutes == 0) return seconds;
        return (minutes < 60 ? "" : minutes / 60 + "h") + minutes % 60 + "m" + seconds;
    }

    /** Omits trailing zeros. Also avoids {@link BigDecimal}. */
    private static String decimal(long value, long unit) {
        long rest = value % unit;
        if (rest == 0) return Long.toString(value / unit);
        String digits = Long.toString(unit + rest); // a leading 1, then the zero-padded fraction
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') end--;
        return value / unit + "." + digits.substring(1, end);
    }
}
