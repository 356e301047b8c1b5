package io.binnacle.cloud.http;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A response with an error status. */
public final class HttpError extends IOException {
    private static final int MESSAGE_CHARS_MAX = 400;
    public static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 429, 498, 500, 502, 503, 504);

    private final int status;
    private final String code;

    /** Takes the provider's error code and explanation, where the response has them. */
    public HttpError(int status, @Nullable String code, @Nullable String explanation) {
        super(oneLine("HTTP " + status + " " + Objects.toString(code, "") + " " + Objects.toString(explanation, "")));
        this.status = status;
        this.code = Objects.toString(code, "");
    }

    /** A failed login. It has no status, which could be mistaken for the store's own response. */
    public static AccessDeniedException ofLogin(String reason) {
        return new AccessDeniedException(null, null, "the login failed: " + oneLine(reason));
    }

    /** A success from a server of another kind, which must not be read as an empty store. */
    public static IOException foreign(String expected) {
        return new IOException("the response is not " + expected + "; check the endpoint");
    }

    private static String oneLine(String text) {
        return text.substring(0, Math.min(text.length(), MESSAGE_CHARS_MAX))
                .replaceAll("[\\p{C}\\s]+", " ")
                .strip();
    }

    public boolean is(int candidate) {
        return status == candidate;
    }

    public boolean is(String candidate) {
        return code.equals(candidate);
    }

    /** Whether the same request may succeed a moment later. */
    public boolean isTransient() {
        return TRANSIENT_STATUSES.contains(status);
    }
}
