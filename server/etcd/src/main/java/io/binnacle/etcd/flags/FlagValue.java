package io.binnacle.etcd.flags;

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
        Object read(String word) {
            return word;
        }
    },
    /** 1 0 t f T F true false TRUE FALSE True False. */
    BOOL {
        @Override
        Object read(String word) throws Invalid {
            if (TRUE_WORDS.contains(word)) return true;
            if (FALSE_WORDS.contains(word)) return false;
            throw new Invalid("parse error");
        }
    },
    /** A signed 64-bit number. */
    INT {
        @Override
        Object read(String word) throws Invalid {
            return GoNumbers.signed(word);
        }
    },
    /** An unsigned 64-bit integer, clamped to {@link Long#MAX_VALUE}. */
    UINT {
        @Override
        Object read(String word) throws Invalid {
            return GoNumbers.unsigned(word);
        }
    },
    /** An unsigned 32-bit integer, with its own error messages. */
    UINT32 {
        @Override
        Object read(String word) throws Invalid {
            return GoNumbers.unsigned32(word);
        }
    },
    /** A Go duration, in nanoseconds. */
    DURATION {
        @Override
        Object read(String word) throws Invalid {
            return GoNumbers.durationNanos(word);
        }
    },
    /** A comma-separated list of URLs, sorted and deduplicated. */
    URLS {
        @Override
        Object read(String word) throws Invalid {
            if (word.isEmpty()) return List.of();
            TreeSet<String> urls = new TreeSet<>();
            for (String url : word.split(",", -1)) urls.add(checkedUrl(url.strip()));
            return List.copyOf(urls);
        }
    },
    /** A comma-separated list of strings, sorted and deduplicated. */
    TEXTS {
        @Override
        Object read(String word) {
            return List.copyOf(new TreeSet<>(Arrays.asList(word.split(",", -1))));
        }
    },
    /** A comma-separated list of strings, in the order given. */
    WORDS {
        @Override
        Object read(String word) {
            return List.of(word.split(",", -1));
        }
    },
    /** Either "new" or "existing". */
    CLUSTER_STATE {
        @Override
        Object read(String word) throws Invalid {
            if (!word.equals("new") && !word.equals("existing")) throw new Invalid("invalid value");
            return word;
        }
    },
    /** Comma-separated deprecation stages of the v2 store. */
    V2_STAGES {
        @Override
        Object read(String word) throws Invalid {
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
        Object read(String word) throws Invalid {
            if (!word.equals("exit") && !word.equals("proxy")) throw new Invalid("invalid value");
            return word;
        }
    },
    /** URLs, or an asterisk for all. */
    ORIGINS {
        @Override
        Object read(String word) throws Invalid {
            if (word.equals("*")) return List.of(word);
            TreeSet<String> urls = new TreeSet<>();
            for (String url : word.split(",", -1)) urls.add(checkedUrl(url.strip()));
            return List.copyOf(urls);
        }
    },
    /** Feature gates, {@code Name=bool} separated by commas. */
    GATES {
        @Override
        Object read(String word) throws Invalid {
            for (String item : word.split(",", -1)) {
                String gate = item.strip();
                if (gate.isEmpty()) continue;
                int equals = gate.indexOf('=');
                String name = equals < 0 ? gate : gate.substring(0, equals).strip();
                if (equals < 0) throw new Invalid("missing bool value for " + name);
                String value = gate.substring(equals + 1).strip();
                if (!TRUE_WORDS.contains(value) && !FALSE_WORDS.contains(value)) {
                    throw new Invalid("invalid value of " + gate + ", err: strconv.ParseBool: parsing \"" + value
                            + "\": invalid syntax");
                }
                if (!GATE_NAMES.contains(name)) throw new Invalid("unrecognized feature gate: " + name);
            }
            return word;
        }
    },
    /** Parsed like a boolean, then ignored. */
    IGNORED {
        @Override
        Object read(String word) {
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
    abstract Object read(String word) throws Invalid;

    /** Whether the flag may appear without a value, meaning true. */
    boolean isBoolean() {
        return this == BOOL || this == IGNORED;
    }

    private static final List<String> TRUE_WORDS = List.of("1", "t", "T", "true", "TRUE", "True");
    private static final List<String> FALSE_WORDS = List.of("0", "f", "F", "false", "FALSE", "False");
    /** Shared contract: conformance/feature-gates.tsv. */
    private static final List<String> GATE_NAMES = List.of(
            "AllAlpha",
            "AllBeta",
            "CompactHashCheck",
            "FastLeaseKeepAlive",
            "InitialCorruptCheck",
            "LeaseCheckpoint",
            "LeaseCheckpointPersist",
            "PriorityRequest",
            "SetMemberLocalAddr",
            "StopGRPCServiceOnDefrag",
            "TxnModeWriteWithSharedBuffer");

    /** Validates a URL by etcd's rules and returns its printed form. */
    public static String checkedUrl(String text) throws Invalid {
        try {
            return MemberUrl.of(text).text();
        } catch (MemberUrl.Invalid invalid) {
            throw new Invalid(String.valueOf(invalid.getMessage()));
        }
    }
}
