package io.binnacle.etcd.flags;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoNumbers.Malformed;
import io.binnacle.base.url.MemberUrl;
import java.util.List;
import java.util.TreeSet;

/**
 * Flag value types. Each parses one argument the way Go's {@code flag} package and etcd's own types do, and throws
 * {@link Invalid} with etcd's message on failure.
 */
public enum FlagValue {
    /** Any string. */
    TEXT,
    /** 1 0 t f T F true false TRUE FALSE True False. */
    BOOL,
    /** A signed 64-bit number. */
    INT,
    /** An unsigned 64-bit integer, clamped to {@link Long#MAX_VALUE}. */
    UINT,
    /** An unsigned 32-bit integer, with its own error messages. */
    UINT32,
    /** A Go duration, in nanoseconds. */
    DURATION,
    /** A comma-separated list of URLs, sorted and deduplicated. */
    URLS,
    /** A comma-separated list of strings, sorted and deduplicated. */
    TEXTS,
    /** A comma-separated list of strings, in the order given. */
    WORDS,
    /** Either "new" or "existing". */
    CLUSTER_STATE,
    /** Comma-separated deprecation stages of the v2 store. */
    V2_STAGES,
    /** Either "exit" or "proxy". */
    FALLBACK,
    /** URLs, or an asterisk for all. */
    ORIGINS,
    /** Feature gates, {@code Name=bool} separated by commas. */
    GATES,
    /** Parsed like a boolean, then ignored. */
    IGNORED;

    /** The argument is invalid for the type; the message gives the reason. */
    public static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String reason) {
            super(reason);
        }
    }

    /** Parses the argument into a String, Boolean, Long or List of String. */
    Object read(String word) throws Invalid {
        try {
            return parse(word);
        } catch (Malformed wrong) {
            if (this == UINT32) throw new Invalid(String.valueOf(wrong.getMessage()));
            throw new Invalid(wrong.outOfRange() ? "value out of range" : "parse error");
        } catch (MemberUrl.Invalid wrong) {
            throw new Invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private Object parse(String word) throws Invalid, Malformed, MemberUrl.Invalid {
        List<String> items = List.of(word.split(",", -1));
        return switch (this) {
            case TEXT, IGNORED -> word;
            case BOOL -> GoNumbers.parseBool(word);
            case INT -> GoNumbers.parseInt(word, 0);
            case UINT -> {
                long value = GoNumbers.parseUint(word, 0);
                yield value < 0 ? Long.MAX_VALUE : value;
            }
            case UINT32 -> GoNumbers.parseUint32(word, 0);
            case DURATION -> GoDuration.parse(word);
            case URLS -> word.isEmpty() ? List.of() : urls(items);
            case ORIGINS -> word.equals("*") ? items : urls(items);
            case TEXTS -> List.copyOf(new TreeSet<>(items));
            case WORDS -> items;
            case CLUSTER_STATE -> oneOf(word, "new", "existing");
            case FALLBACK -> oneOf(word, "exit", "proxy");
            case V2_STAGES -> {
                for (String stage : items) checkStage(stage);
                yield word;
            }
            case GATES -> {
                for (String gate : items) checkGate(gate.strip());
                yield word;
            }
        };
    }

    private static List<String> urls(List<String> items) throws MemberUrl.Invalid {
        TreeSet<String> urls = new TreeSet<>();
        for (String url : items) urls.add(MemberUrl.of(url).text());
        return List.copyOf(urls);
    }

    private static String oneOf(String word, String... choices) throws Invalid {
        if (!List.of(choices).contains(word)) throw new Invalid("invalid value");
        return word;
    }

    private static void checkStage(String stage) throws Invalid {
        List<String> stages = List.of("write-only", "write-only-skip-check", "write-only-drop-data", "gone");
        if (!stages.contains(stage)) throw new Invalid("invalid value \"" + stage + "\"");
    }

    private static void checkGate(String gate) throws Invalid {
        if (gate.isEmpty()) return;
        int equals = gate.indexOf('=');
        if (equals < 0) throw new Invalid("missing bool value for " + gate);
        try {
            var unused = GoNumbers.parseBool(gate.substring(equals + 1).strip());
        } catch (Malformed wrong) {
            throw new Invalid("invalid value of " + gate + ", err: " + wrong.getMessage());
        }
        String name = gate.substring(0, equals).strip();
        if (!FeatureGates.isKnown(name)) throw new Invalid("unrecognized feature gate: " + name);
    }

    /** Whether the flag may appear without a value, meaning true. */
    boolean isBoolean() {
        return this == BOOL || this == IGNORED;
    }
}
