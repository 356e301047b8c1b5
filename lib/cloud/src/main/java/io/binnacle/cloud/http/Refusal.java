package io.binnacle.cloud.http;

import io.binnacle.base.Check;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A response with an error status. */
public final class Refusal extends IOException {
    private static final int MESSAGE_CHARS_MAX = 400;
    private static final Set<Integer> PASSING_STATUSES = Set.of(408, 429, 498, 500, 502, 503, 504);
    private static final Set<String> PASSING_CODES =
            Set.of("ConditionalRequestConflict", "RequestTimeout", "InternalError", "SlowDown");

    private final int status;
    private final String code;

    /** Takes the provider's error code and explanation, where the response has them. */
    public Refusal(int status, @Nullable String code, @Nullable String explanation) {
        super(oneLine("HTTP " + status + " " + Objects.toString(code, "") + " " + Objects.toString(explanation, "")));
        this.status = status;
        this.code = Objects.toString(code, "");
    }

    private static String oneLine(String text) {
        return text.substring(0, Math.min(text.length(), MESSAGE_CHARS_MAX))
                .replaceAll("[\\p{C}\\s]+", " ")
                .strip();
    }

    /** Whether the response had this status. */
    public boolean is(int candidate) {
        return status == candidate;
    }

    /** Whether the provider gave this error code. */
    public boolean is(String candidate) {
        return code.equals(candidate);
    }

    /** Whether the message holds these lower-case words, for causes that have no code of their own. */
    public boolean says(String words) {
        return Check.present(getMessage()).toLowerCase(Locale.ROOT).contains(words);
    }

    /** Whether the same request may succeed a moment later. */
    public boolean isPassing() {
        return PASSING_STATUSES.contains(status) || PASSING_CODES.contains(code);
    }
}
