package io.binnacle.etcd;

import java.util.List;

/**
 * The configuration cannot be used: mostly reported as a log line {@code failed to verify flags} with exit code 1; some
 * of it otherwise, as etcd does.
 */
final class ConfigError extends Exception {
    private static final long serialVersionUID = 1L;

    /** How it is told. */
    enum Kind {
        /** As a warning {@code failed to verify flags}. */
        REFUSED,
        /** As {@link #REFUSED}, with a second warning. */
        NO_CLIENT_URLS,
        /** As a fatal line; the message is that of the line, and the command line is not repeated. */
        SHADOWED,
        /** As a text on standard error, no line. */
        PLAIN,
        /** Where etcd panics: a line of level panic, and exit code 2. */
        PANIC
    }

    private final Kind kind;
    private final String variable;

    ConfigError(String message) {
        this(message, Kind.REFUSED, "");
    }

    private ConfigError(String message, Kind kind, String variable) {
        super(message);
        this.kind = kind;
        this.variable = variable;
    }

    static ConfigError shadowed(String variable) {
        return new ConfigError(
                "conflicting environment variable is shadowed by corresponding command-line flag "
                        + "(either unset environment variable or disable flag))",
                Kind.SHADOWED,
                variable);
    }

    static ConfigError noClientUrls() {
        return new ConfigError(
                "--advertise-client-urls is required when --listen-client-urls is set explicitly",
                Kind.NO_CLIENT_URLS,
                "");
    }

    static ConfigError plain(String text) {
        return new ConfigError(text, Kind.PLAIN, "");
    }

    static ConfigError panic(String text) {
        return new ConfigError(text, Kind.PANIC, "");
    }

    static ConfigError stray(List<String> words) {
        return new ConfigError("\"" + words.getFirst() + "\" is not a valid flag");
    }

    /** How it is told. */
    Kind kind() {
        return kind;
    }

    /** The variable that stands beside its flag; empty in all other cases. */
    String variable() {
        return variable;
    }

    /** What the process ends with. */
    int exitCode() {
        return kind == Kind.PANIC ? 2 : 1;
    }
}
