package io.binnacle.console.kubernetes;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns cells into texts whose alphabetical order is the one that a reader expects of the cells. */
final class Ranks {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}");
    private static final Pattern QUANTITY = Pattern.compile("([0-9]+(?:\\.[0-9]+)?(?:e[0-9]+)?)([mkKMGTPE]?)(i?)");

    private Ranks() {}

    /** Each number is preceded by its length, so {@code node-9} comes before {@code node-10}. */
    static String ofText(String cell) {
        return NUMBER.matcher(cell).replaceAll(number -> (10 + number.group().length()) + number.group());
    }

    static String ofNumber(long number) {
        return ofText(Long.toString(number));
    }

    /** The youngest first, and the unknown last. */
    static String ofAge(@Nullable Instant time) {
        return time == null ? "unknown" : ofNumber(Instant.MAX.getEpochSecond() - time.getEpochSecond());
    }

    /** {@code 500Mi} comes before {@code 1Gi}. */
    static String ofQuantity(String cell) {
        Matcher parts = QUANTITY.matcher(cell);
        if (!parts.matches()) return "";
        int power =
                parts.group(2).isEmpty() ? 0 : "m KMGTPE".indexOf(parts.group(2).replace('k', 'K')) - 1;
        double unit = Math.pow(parts.group(3).isEmpty() ? 1000 : 1024, power);
        return ofNumber(Math.round(Double.parseDouble(parts.group(1)) * unit));
    }
}
