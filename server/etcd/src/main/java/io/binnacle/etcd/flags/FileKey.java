package io.binnacle.etcd.flags;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.GoQuote;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the value of a configuration file key. Values in the file have strict JSON types. */
sealed interface FileKey {

    /** The type name used in error messages. */
    String goType();

    /**
     * A single value.
     *
     * @param flag the flag name under which the value is stored
     */
    record Leaf(String flag, Kind kind, String goType) implements FileKey {}

    /** A group of nested keys. */
    record Group(String goType, Map<String, FileKey> keys) implements FileKey {}

    /** Value types. */
    enum Kind {
        /** A string. */
        TEXT,
        /** A string, which may be {@code on} or {@code off}. Without quotes, YAML makes booleans of those. */
        WORD,
        /** A duration, in nanoseconds or as on the command line. */
        PERIOD,
        /** True or false. */
        BOOL,
        /** A signed 64-bit integer; also used for durations, in nanoseconds. */
        SIGNED,
        /** An unsigned 64-bit integer. */
        UNSIGNED,
        /** An unsigned 32-bit integer. */
        UNSIGNED32,
        /** A list of strings. */
        TEXTS
    }

    /** The value has the wrong type. The message gives the actual type but not the location. */
    final class Mismatch extends Exception {
        private static final long serialVersionUID = 1L;

        private final String goType;

        private Mismatch(String shown, String goType) {
            super(shown);
            this.goType = goType;
        }

        String goType() {
            return goType;
        }
    }

    /** Converts the value to its flag representation: String, Boolean, Long or List of String. */
    static Object read(Leaf leaf, Object json) throws Mismatch {
        return switch (leaf.kind()) {
            case TEXT -> text(json, leaf.goType());
            case WORD -> json instanceof Boolean on ? (on ? "on" : "off") : text(json, leaf.goType());
            case PERIOD ->
                json instanceof String text
                        ? period(text, leaf.goType())
                        : read(new Leaf(leaf.flag(), Kind.SIGNED, leaf.goType()), json);
            case BOOL -> {
                if (json instanceof Boolean bool) yield bool;
                throw new Mismatch(kindOf(json), leaf.goType());
            }
            case SIGNED ->
                number(json, leaf.goType(), BigInteger.ONE.shiftLeft(63).negate(), BigInteger.ONE.shiftLeft(63));
            case UNSIGNED -> number(json, leaf.goType(), BigInteger.ZERO, BigInteger.ONE.shiftLeft(64));
            case UNSIGNED32 -> number(json, leaf.goType(), BigInteger.ZERO, BigInteger.ONE.shiftLeft(32));
            case TEXTS -> {
                if (!(json instanceof List<?> list)) throw new Mismatch(kindOf(json), leaf.goType());
                List<String> texts = new ArrayList<>();
                for (Object each : list) texts.add(each == null ? "" : text(each, "string"));
                yield texts;
            }
        };
    }

    private static String text(Object json, String goType) throws Mismatch {
        if (json instanceof String text) return text;
        throw new Mismatch(kindOf(json), goType);
    }

    private static Object period(String text, String goType) throws Mismatch {
        try {
            return FlagValue.DURATION.read(text);
        } catch (FlagValue.Invalid invalid) {
            throw new Mismatch("string " + GoQuote.quote(text), goType);
        }
    }

    private static Object number(Object json, String goType, BigInteger from, BigInteger below) throws Mismatch {
        if (!(json instanceof BigDecimal decimal)) throw new Mismatch(kindOf(json), goType);
        boolean whole = decimal.signum() == 0 || decimal.stripTrailingZeros().scale() <= 0;
        BigInteger number = whole ? decimal.toBigInteger() : BigInteger.ZERO;
        if (!whole || number.compareTo(from) < 0 || number.compareTo(below) >= 0) {
            throw new Mismatch("number " + JsonWriter.number(decimal), goType);
        }
        return number.bitLength() > 63 ? Long.MAX_VALUE : number.longValue();
    }

    /** The value's JSON type name. */
    static String kindOf(@Nullable Object json) {
        return switch (json) {
            case String unused -> "string";
            case Boolean unused -> "bool";
            case BigDecimal unused -> "number";
            case List<?> unused -> "array";
            case null, default -> "object";
        };
    }
}
