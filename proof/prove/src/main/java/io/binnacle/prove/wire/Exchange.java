package io.binnacle.prove.wire;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A completed HTTP exchange.
 *
 * @param headers response headers by lower-case name; for a repeated header, the last value
 * @param trailers HTTP/2 trailers, in the same form
 * @param body the complete body
 */
@SuppressWarnings("ArrayRecordComponent") // only carries bytes; never compared
public record Exchange(int status, Map<String, String> headers, Map<String, String> trailers, byte[] body) {
    public Exchange {
        headers = Map.copyOf(headers);
        trailers = Map.copyOf(trailers);
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }
}
