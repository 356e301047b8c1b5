package io.binnacle.etcd.flags;

import io.binnacle.base.command.GoDuration;
import io.binnacle.etcd.flags.FlagValue.Invalid;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Numbers and durations in the notations of Go's {@code strconv} and {@code time} packages. */
public final class GoNumbers {

    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(0[xX](_?[0-9a-fA-F])+|0[oO]?(_?[0-7])+|0[bB](_?[01])+|[1-9](_?[0-9])*|0)");
    private static final BigInteger UNSIGNED_MAX = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);

    private GoNumbers() {}

    static long signed(String word) throws Invalid {
        BigInteger number = number(word);
        if (number.bitLength() > 63) throw new Invalid("value out of range");
        return number.longValue();
    }

    static long unsigned(String word) throws Invalid {
        if (word.startsWith("-") || word.startsWith("+")) throw new Invalid("parse error");
        BigInteger number = number(word);
        if (number.compareTo(UNSIGNED_MAX) > 0) throw new Invalid("value out of range");
        return number.bitLength() > 63 ? Long.MAX_VALUE : number.longValue();
    }

    static long unsigned32(String word) throws Invalid {
        String reason = "strconv.ParseUint: parsing \"" + word + "\": ";
        if (!NUMBER.matcher(word).matches() || word.startsWith("-") || word.startsWith("+")) {
            throw new Invalid(reason + "invalid syntax");
        }
        BigInteger number = number(word);
        if (number.bitLength() > 32) throw new Invalid(reason + "value out of range");
        return number.longValue();
    }

    /** Parses a duration such as {@code 1h30m}, {@code 1.5s}, {@code 300ms} or a bare {@code 0} into nanoseconds. */
    public static long durationNanos(String word) throws Invalid {
        try {
            return GoDuration.parse(word);
        } catch (io.binnacle.base.command.GoNumbers.Malformed malformed) {
            throw new Invalid("parse error");
        }
    }

    private static BigInteger number(String word) throws Invalid {
        if (!NUMBER.matcher(word).matches()) throw new Invalid("parse error");
        boolean negative = word.startsWith("-");
        String digits = word.replace("_", "").replaceFirst("^[+-]", "").toLowerCase(java.util.Locale.ROOT);
        BigInteger number;
        if (digits.startsWith("0x")) {
            number = new BigInteger(digits.substring(2), 16);
        } else if (digits.startsWith("0b")) {
            number = new BigInteger(digits.substring(2), 2);
        } else if (digits.startsWith("0o")) {
            number = new BigInteger(digits.substring(2), 8);
        } else if (digits.length() > 1 && digits.startsWith("0")) {
            number = new BigInteger(digits, 8);
        } else {
            number = new BigInteger(digits);
        }
        return negative ? number.negate() : number;
    }
}
