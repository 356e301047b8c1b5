package io.binnacle.toolkit.web;

import io.binnacle.base.Bytes;
import java.util.HashMap;
import java.util.Map;

/**
 * A whole response.
 *
 * @param headers the header fields, without those that describe the connection or the length
 */
public record Response(int status, Map<String, String> headers, Bytes body) {
    public Response {
        headers = Map.copyOf(headers);
    }

    public static Response empty(int status) {
        return new Response(status, Map.of(), Bytes.EMPTY);
    }

    public static Response text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", text);
    }

    public static Response json(String json) {
        return of(200, "application/json", json);
    }

    /** Text of any media type. */
    public static Response of(int status, String type, String text) {
        return new Response(status, Map.of("Content-Type", type), Bytes.utf8(text));
    }

    /** Returns a copy with one more header. */
    public Response with(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body);
    }

    /** Whether the status is 2xx. */
    public boolean succeeded() {
        return status / 100 == 2;
    }
}
