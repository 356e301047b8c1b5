package io.binnacle.etcd.flags;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoNumbers.Malformed;
import io.binnacle.base.url.MemberUrl;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * Flag value types. Each parses one argument the way Go's {@code flag} package and etcd's own types do, and throws
 * {@link Invalid} with etcd's message on failure.
 */
public enum FlagValue {
    /** Any string. */
    TEXT {
        @Override
        Object parse(String word) {
            return word;
        }
    },
    /** 1 0 t f T F true false TRUE FALSE True False. */
    BOOL {
        @Override
        Object parse(String word) throws Malformed {
            return GoNumbers.parseBool(word);
        }
    },
    /** A signed 64-bit number. */
    INT {
        @Override
        Object parse(String word) throws Malformed {
            return GoNumbers.parseInt(word, 0);
        }
    },
    /** An unsigned 64-bit integer, clamped to {@link Long#MAX_VALUE}. */
    UINT {
        @Override
        Object parse(String word) throws Malformed {
            long value = GoNumbers.parseUint(word, 0);
            return value < 0 ? Long.MAX_VALUE : value;
        }
    },
    /** An unsigned 32-bit integer, with its own error messages. */
    UINT32 {
        @Override
        Object parse(String word) throws Malformed {
            return GoNumbers.parseUint32(word, 0);
        }
    },
    /** A Go duration, in nanoseconds. */
    DURATION {
        @Override
        Object parse(String word) throws Malformed {
            return GoDuration.parse(word);
        }
    },
    /** A comma-separated list of URLs, sorted and deduplicated. */
    URLS {
        @Override
        Object parse(String word) throws Invalid {
            if (word.isEmpty()) return List.of();
            TreeSet<String> urls = new TreeSet<>();
            for (String url : word.split(",", -1)) urls.add(checkedUrl(url.strip()));
            return List.copyOf(urls);
        }
    },
    /** A comma-separated list of strings, sorted and deduplicated. */
    TEXTS {
        @Override
        Object parse(String word) {
            return List.copyOf(new TreeSet<>(Arrays.asList(word.split(",", -1))));
        }
    },
    /** A comma-separated list of strings, in the order given. */
    WORDS {
        @Override
        Object parse(String word) {
            return List.of(word.split(",", -1));
        }
    },
    /** Either "new" or "existing". */
    CLUSTER_STATE {
        @Override
        Object parse(String word) throws Invalid {
            if (!word.equals("new") && !word.equals("existing")) throw new Invalid("invalid value");
            return word;
        }
    },
    /** Comma-separated deprecation stages of the v2 store. */
    V2_STAGES {
        @Override
        Object parse(String word) throws Invalid {
            for (String stage : word.split(",", -1)) {
                if (!List.of("write-only", "write-only-skip-check", "write-only-drop-data", "gone")
                        .contains(stage)) {
                    throw new Invalid("invalid value \"" + stage + "\"");
                }
            }
            return word;
        }
    },
    /** Either "exit" or "proxy". */
    FALLBACK {
        @Override
        Object parse(String word) throws Invalid {
            if (!word.equals("exit") && !word.equals("proxy")) throw new Invalid("invalid value");
            return word;
        }
    },
    /** URLs, or an asterisk for all. */
    ORIGINS {
        @Override
        Object parse(String word) throws Invalid {
            if (word.equals("*")) return List.of(word);
            TreeSet<String> urls = new TreeSet<>();
            for (String url : word.split(",", -1)) urls.add(checkedUrl(url.strip()));
            return List.copyOf(urls);
        }
    },
    /** Feature gates, {@code Name=bool} separated by commas. */
    GATES {
        @Override
        Object parse(String word) throws Invalid {
            for (String item : word.split(",", -1)) {
                String gate = item.strip();
                if (gate.isEmpty()) continue;
                int equals = gate.indexOf('=');
                String name = equals < 0 ? gate : gate.substring(0, equals).strip();
                if (equals < 0) throw new Invalid("missing bool value for " + name);
                String value = gate.substring(equals + 1).strip();
                try {
                    var unused = GoNumbers.parseBool(value);
                } catch (Malformed wrong) {
                    throw new Invalid("invalid value of " + gate + ", err: " + wrong.getMessage());
                }
                if (!FeatureGates.isKnown(name)) throw new Invalid("unrecognized feature gate: " + name);
            }
            return word;
        }
    },
    /** Parsed like a boolean, then ignored. */
    IGNORED {
        @Override
        Object parse(String word) {
            return word;
        }
    };

    /** The argument is invalid for the type; the message gives the reason. */
    public static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String reason) {
            super(reason);
        }
    }

    /** Parses the argument into a String, Boolean, Long or List of String. */
    final Object read(String word) throws Invalid {
        try {
            return parse(word);
        } catch (Malformed wrong) {
            if (this == UINT32) throw new Invalid(String.valueOf(wrong.getMessage()));
            throw new Invalid(wrong.outOfRange() ? "value out of range" : "parse error");
        }
    }

    abstract Object parse(String word) throws Invalid, Malformed;

    /** Whether the flag may appear without a value, meaning true. */
    boolean isBoolean() {
        return this == BOOL || this == IGNORED;
    }

    /** Validates a URL by etcd's rules and returns its printed form. */
    public static String checkedUrl(String text) throws Invalid {
        try {
            return MemberUrl.of(text).text();
        } catch (MemberUrl.Invalid invalid) {
            throw new Invalid(String.valueOf(invalid.getMessage()));
        }
    }
}
