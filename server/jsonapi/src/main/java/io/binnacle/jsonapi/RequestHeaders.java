package io.binnacle.jsonapi;

import io.binnacle.base.Code;
import io.binnacle.rpc.Base64Check;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The call parameters derived from an HTTP request's headers.
 *
 * @param metadata the call's metadata: {@code Grpc-Metadata-X} becomes {@code x}, and {@code Authorization} is passed
 *     through
 * @param timeoutNanos the client's timeout; {@link Long#MAX_VALUE} if unspecified
 * @param refusal why the headers are rejected; null if they are valid
 */
record RequestHeaders(
        Metadata metadata, long timeoutNanos, @Nullable Status refusal) {

    private static final String PREFIX = "grpc-metadata-";
    private static final String BINARY = "-bin";
    private static final Pattern KEY = Pattern.compile("[a-z0-9._-]+");

    static RequestHeaders of(Metadata fields) {
        long timeoutNanos = Long.MAX_VALUE;
        String timeout = fields.get("grpc-timeout");
        if (timeout != null && !timeout.isEmpty()) {
            Long read = timeoutNanos(timeout);
            if (read == null) return refused("invalid grpc-timeout: " + timeout);
            if (read != 0) timeoutNanos = read;
        }
        Metadata.Builder metadata = Metadata.builder();
        for (int at = 0; at < fields.size(); at++) {
            String name = fields.name(at).toLowerCase(Locale.ROOT);
            String value = fields.value(at);
            if (name.equals("authorization")) metadata.add(name, value);
            if (!name.startsWith(PREFIX)) continue;
            String key = name.substring(PREFIX.length());
            if (!KEY.matcher(key).matches()) continue;
            if (name.endsWith(BINARY)) {
                int wrong = Base64Check.firstWrong(value);
                if (wrong >= 0) {
                    return refused("invalid binary header " + canonical(name) + ": illegal base64 data at input byte "
                            + wrong);
                }
            } else if (!isPrintable(value)) {
                continue; // silently skipped, as in etcd's gateway
            }
            metadata.add(key, value);
        }
        return new RequestHeaders(metadata.build(), timeoutNanos, null);
    }

    private static RequestHeaders refused(String why) {
        return new RequestHeaders(Metadata.EMPTY, Long.MAX_VALUE, new Status(Code.INVALID_ARGUMENT, why));
    }

    /**
     * Parses digits followed by a unit. Unlike gRPC itself, allows a sign and any number of digits. Returns null if
     * invalid.
     */
    private static @Nullable Long timeoutNanos(String text) {
        if (text.length() < 2) return null;
        TimeUnit unit = switch (text.charAt(text.length() - 1)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> null;
        };
        if (unit == null) return null;
        try {
            return unit.toNanos(Long.parseLong(text.substring(0, text.length() - 1))); // saturates
        } catch (NumberFormatException noNumber) {
            return null; // as documented
        }
    }

    private static boolean isPrintable(String value) {
        return value.chars().allMatch(c -> c >= 0x20 && c < 0x7f);
    }

    /** Go's canonical header name, with each word capitalized. */
    private static String canonical(String lower) {
        StringBuilder name = new StringBuilder(lower);
        for (int at = 0; at < name.length(); at++) {
            if (at == 0 || name.charAt(at - 1) == '-') name.setCharAt(at, Character.toUpperCase(name.charAt(at)));
        }
        return name.toString();
    }
}
