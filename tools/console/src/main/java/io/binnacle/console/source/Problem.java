package io.binnacle.console.source;

import io.binnacle.toolkit.cli.Log;
import java.io.IOException;

/** Why a request cannot be answered, in words that say what to do. They never quote a value. */
public final class Problem extends IOException {
    /** The kinds, as the pages know them. */
    public enum Kind {
        INVALID,
        SESSION,
        FORBIDDEN,
        MISSING,
        CONFLICT,
        GONE,
        BUSY,
        INTERNAL,
        UNSUPPORTED,
        UNAVAILABLE,
        /** A write of many keys ended after some of them. */
        STOPPED
    }

    private final Kind kind;

    public Problem(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public static Problem invalid(String message) {
        return new Problem(Kind.INVALID, message);
    }

    public static Problem missing(String message) {
        return new Problem(Kind.MISSING, message);
    }

    /** The failure itself if it is a problem; any other means that a file or a store did not answer. */
    public static Problem of(IOException failure) {
        return failure instanceof Problem problem ? problem : new Problem(Kind.UNAVAILABLE, Log.describe(failure));
    }

    public Kind kind() {
        return kind;
    }
}
