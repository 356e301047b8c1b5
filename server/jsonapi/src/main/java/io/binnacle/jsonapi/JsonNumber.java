package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses integers as Go's protojson does: {@code 5}, {@code 5.0} and {@code 50e-1} are equal. Pure functions. */
final class JsonNumber {

    private static final int DIGITS_MAX = 20; // digits in the largest 64-bit number

    private static final Pattern DELIMITED =
            Pattern.compile("-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?+(?:[eE][+-]?\\d++)?+(?![-+.\\w])");

    private JsonNumber() {}

    /**
     * Extracts the number at the start of a string, which may be followed only by a delimiter. Returns null if there is
     * none.
     */
    static @Nullable String within(String text) {
        Matcher number = DELIMITED.matcher(text);
        return text.strip().equals(text) && number.lookingAt() ? number.group() : null;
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
