package io.binnacle.etcd.flags;

import java.util.List;

/**
 * An invalid configuration. Usually logged as {@code failed to verify flags} with exit code 1; some cases are reported
 * differently to match etcd.
 */
public final class ConfigError extends Exception {
    private static final long serialVersionUID = 1L;

    /** How the error is reported. */
    public enum Kind {
        /** A {@code failed to verify flags} warning. */
        REFUSED,
        /** Like {@link #REFUSED}, with a second warning. */
        NO_CLIENT_URLS,
        /** A fatal log line with this error's message; the command line is not logged. */
        SHADOWED,
        /** Plain text on standard error, with no log line. */
        PLAIN,
        /** For cases where etcd panics: a panic-level log line and exit code 2. */
        PANIC
    }

    private final Kind kind;
    private final String variable;

    public ConfigError(String message) {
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

    public static ConfigError noClientUrls() {
        return new ConfigError(
                "--advertise-client-urls is required when --listen-client-urls is set explicitly",
                Kind.NO_CLIENT_URLS,
                "");
    }

    static ConfigError plain(String text) {
        return new ConfigError(text, Kind.PLAIN, "");
    }

    public static ConfigError panic(String text) {
        return new ConfigError(text, Kind.PANIC, "");
    }

    public static ConfigError stray(List<String> words) {
        return new ConfigError("\"" + words.getFirst() + "\" is not a valid flag");
    }

    /** How the error is reported. */
    public Kind kind() {
        return kind;
    }

    /** The environment variable that conflicts with its flag; empty for other errors. */
    public String variable() {
        return variable;
    }

    public int exitCode() {
        return kind == Kind.PANIC ? 2 : 1;
    }
}
