package io.binnacle.base.text;

import java.math.BigDecimal;

/** Parses and formats numbers and booleans as Go does, with Go's error messages. */
public final class GoNumbers {
    private GoNumbers() {}

    /** Thrown when the text is not a valid number. The message matches Go's. */
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean outOfRange;

        /** The message is Go's. */
        public Malformed(String message) {
            this(message, false);
        }

        private Malformed(String message, boolean outOfRange) {
            super(message);
            this.outOfRange = outOfRange;
        }

        /** Whether the text is a well-formed integer that does not fit its type. */
        public boolean outOfRange() {
            return outOfRange;
        }
    }

    /** {@code strconv.ParseInt} with 64 bits; base 0 accepts prefixes and underscores as in Go source. */
    public static long parseInt(String text, int base) throws Malformed {
        boolean negative = text.startsWith("-");
        String digits = negative || text.startsWith("+") ? text.substring(1) : text;
        long magnitude = magnitude("ParseInt", text, digits, base);
        // The unsigned magnitude may be 2^63 only for the minimum value.
        boolean fits = negative ? Long.compareUnsigned(magnitude, Long.MIN_VALUE) <= 0 : magnitude >= 0;
        if (!fits) throw outOfRange("ParseInt", text);
        return negative ? -magnitude : magnitude;
    }

    /** {@code strconv.ParseUint} with 64 bits; the result is unsigned. */
    public static long parseUint(String text, int base) throws Malformed {
        return magnitude("ParseUint", text, text, base);
    }

    /** {@code strconv.ParseUint} with 32 bits. */
    public static long parseUint32(String text, int base) throws Malformed {
        long value = magnitude("ParseUint", text, text, base);
        if (value >>> Integer.SIZE != 0) throw outOfRange("ParseUint", text);
        return value;
    }

    /** {@code strconv.ParseBool}. */
    public static boolean parseBool(String text) throws Malformed {
        return switch (text) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            case "0", "f", "F", "FALSE", "false", "False" -> false;
            default -> throw new Malformed("strconv.ParseBool: parsing " + GoQuote.quote(text) + ": invalid syntax");
        };
    }

    /** The fewest digits, in exponent form unless the exponent would be within the given bounds. */
    public static String format(BigDecimal number, int plainExponentMin, int plainExponentMax) {
        BigDecimal shortest = number.stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent >= plainExponentMin && exponent <= plainExponentMax) return shortest.toPlainString();
        BigDecimal mantissa = shortest.scaleByPowerOfTen(-exponent);
        return mantissa.toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    private static long magnitude(String function, String whole, String digits, int base) throws Malformed {
        int radix = base == 0 ? 10 : base;
        String rest = digits;
        if (base == 0 && digits.length() > 1 && digits.charAt(0) == '0') {
            char prefix = Character.toLowerCase(digits.charAt(1));
            radix = switch (prefix) {
                case 'x' -> 16;
                case 'b' -> 2;
                default -> 8;
            };
            rest = digits.substring(radix != 8 || prefix == 'o' ? 2 : 1);
        }
        if (base == 0 && underscoresMisplaced(digits)) throw invalid(function, whole);
        String plain = base == 0 ? rest.replace("_", "") : rest;
        if (plain.isEmpty()) throw invalid(function, whole);
        for (int i = 0; i < plain.length(); i++) {
            char c = plain.charAt(i);
            if (c > 127 || Character.digit(c, radix) < 0) throw invalid(function, whole);
        }
        try {
            return Long.parseUnsignedLong(plain, radix);
        } catch (NumberFormatException e) { // only digits remain, so this is an overflow
            throw outOfRange(function, whole);
        }
    }

    /** Underscores are allowed only between digits or between the prefix and a digit. */
    private static boolean underscoresMisplaced(String digits) {
        return digits.startsWith("_") || digits.contains("__") || digits.endsWith("_");
    }

    private static Malformed invalid(String function, String text) {
        return new Malformed("strconv." + function + ": parsing " + GoQuote.quote(text) + ": invalid syntax");
    }

    private static Malformed outOfRange(String function, String text) {
        return new Malformed("strconv." + function + ": parsing " + GoQuote.quote(text) + ": value out of range", true);
    }
}
