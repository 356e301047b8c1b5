package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;

/**
 * Parses the {@code grpc-timeout} header: up to eight digits and a unit. Error messages match those that etcd clients
 * see.
 */
final class GrpcTimeout {

    /** The header is malformed. The message is the text that follows {@code malformed grpc-timeout: }. */
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        Malformed(String message) {
            super(message, null, false, false);
        }
    }

    private GrpcTimeout() {}

    /** The non-negative timeout in nanoseconds; {@link Long#MAX_VALUE} on overflow. */
    static long parseNanos(CharSequence text) throws Malformed {
        int length = text.length();
        if (length < 2) throw new Malformed("transport: timeout string is too short: " + HttpFields.quote(text));
        if (length > 9) throw new Malformed("transport: timeout string is too long: " + HttpFields.quote(text));
        TimeUnit unit = switch (text.charAt(length - 1)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw new Malformed("transport: timeout unit is not recognized: " + HttpFields.quote(text));
        };
        long amount = 0;
        for (int at = 0; at < length - 1; at++) {
            char digit = text.charAt(at);
            if (digit < '0' || digit > '9') {
                throw new Malformed("strconv.ParseUint: parsing " + HttpFields.quote(text.subSequence(0, length - 1))
                        + ": invalid syntax");
            }
            amount = 10 * amount + (digit - '0');
        }
        return unit.toNanos(amount); // saturates
    }
}
