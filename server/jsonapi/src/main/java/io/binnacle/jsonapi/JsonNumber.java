package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.FieldDescriptor;
import org.jspecify.annotations.Nullable;

/** Parses integers as Go's protojson does: {@code 5}, {@code 5.0} and {@code 50e-1} are equal. Pure functions. */
final class JsonNumber {

    private static final int DIGITS_MAX = 20; // digits in the largest 64-bit number

    private JsonNumber() {}

    /**
     * Extracts the number at the start of a string, which may be followed only by a delimiter. Returns null if there is
     * none.
     */
    static @Nullable String within(String text) {
        if (!text.strip().equals(text)) return null;
        int at = text.startsWith("-") ? 1 : 0;
        int first = at;
        at = digits(text, at);
        if (at == first || (text.charAt(first) == '0' && at > first + 1)) return null;
        if (at < text.length() && text.charAt(at) == '.') {
            int fraction = at + 1;
            at = digits(text, fraction);
            if (at == fraction) return null;
        }
        if (at < text.length() && (text.charAt(at) == 'e' || text.charAt(at) == 'E')) {
            int exponent = at + 1;
            if (exponent < text.length() && (text.charAt(exponent) == '+' || text.charAt(exponent) == '-')) exponent++;
            at = digits(text, exponent);
            if (at == exponent) return null;
        }
        return at < text.length() && !isDelimiter(text.charAt(at)) ? null : text.substring(0, at);
    }

    private static int digits(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') at++;
        return at;
    }

    private static boolean isDelimiter(char c) {
        boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        return !letter && (c < '0' || c > '9') && "-+._".indexOf(c) < 0;
    }

    /**
     * Normalizes a JSON number to plain digits with no fraction or exponent. Returns null if it is not an integer or is
     * far too large.
     */
    static @Nullable String whole(String number) {
        int e = Math.max(number.indexOf('e'), number.indexOf('E'));
        String mantissa = e < 0 ? number : number.substring(0, e);
        String sign = mantissa.startsWith("-") ? "-" : "";
        int point = mantissa.indexOf('.');
        String digits = mantissa.substring(sign.length(), point < 0 ? mantissa.length() : point);
        if (digits.equals("0")) digits = "";
        String fraction = point < 0 ? "" : withoutTrailingZeros(mantissa.substring(point + 1));
        if (digits.isEmpty() && fraction.isEmpty()) return "0";
        Integer exponent = e < 0 ? Integer.valueOf(0) : exponent(number.substring(e + 1));
        if (exponent == null) return null;
        if (exponent >= 0) {
            if (fraction.length() > exponent || (long) digits.length() + exponent > DIGITS_MAX) return null;
            return sign + digits + fraction + "0".repeat(exponent - fraction.length());
        }
        int left = digits.length() + exponent;
        if (!fraction.isEmpty()
                || left < 0
                || !withoutTrailingZeros(digits.substring(left)).isEmpty()) {
            return null;
        }
        return sign + digits.substring(0, left);
    }

    private static String withoutTrailingZeros(String digits) {
        int end = digits.length();
        while (end > 0 && digits.charAt(end - 1) == '0') end--;
        return digits.substring(0, end);
    }

    private static @Nullable Integer exponent(String text) {
        try {
            return Integer.valueOf(text); // accepts either sign
        } catch (NumberFormatException tooLarge) {
            return null; // the number is out of range too
        }
    }

    /**
     * Parses digits as the given type, returning unsigned values as raw 64-bit patterns. Returns null if out of range.
     */
    static @Nullable Long read(String whole, FieldDescriptor.Type type) {
        try {
            return switch (type) {
                case INT32, ENUM -> (long) Integer.parseInt(whole);
                case UINT32 -> (long) Integer.parseUnsignedInt(whole) & 0xffffffffL;
                case UINT64 -> Long.parseUnsignedLong(whole);
                default -> Long.parseLong(whole);
            };
        } catch (NumberFormatException outside) {
            return null; // as documented
        }
    }
}
