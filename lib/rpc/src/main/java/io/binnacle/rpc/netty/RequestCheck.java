package io.binnacle.rpc.netty;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates HTTP requests, using the status codes and messages of Go's HTTP library. Pure functions. */
final class RequestCheck {

    private static final String HOST_MARKS = "!$%&'()*+,-.:;=[]_~";

    private RequestCheck() {}

    /**
     * An error response after which the connection is closed, since the start of the next request is uncertain.
     *
     * @param reason the reason phrase of the status line
     * @param text the body
     */
    record Refusal(int status, String reason, String text) {
        private Refusal(int status, String reason) {
            this(status, reason, status + " " + reason);
        }
    }

    private static final Refusal BAD_REQUEST = new Refusal(400, "Bad Request");

    /** Returns the error response for an invalid request, or null if the request is valid. */
    static @Nullable Refusal refusal(HttpRequest request) {
        boolean http10 = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        // Check this first: the decoder may have failed because of an unknown transfer coding.
        if (!http10 && !isCodingKnown(request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING))) {
            return new Refusal(501, "Not Implemented", "Unsupported transfer encoding");
        }
        if (request.decoderResult().isFailure()) {
            return undecoded(request.decoderResult().cause());
        }
        if (request.protocolVersion().majorVersion() != 1) {
            return new Refusal(505, "HTTP Version Not Supported: unsupported protocol version");
        }
        if (!isTarget(request)) return BAD_REQUEST;
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1) return BAD_REQUEST;
        if (hosts.isEmpty() && !http10 && !request.method().equals(HttpMethod.CONNECT)) {
            return new Refusal(400, "Bad Request: missing required Host header");
        }
        if (!hosts.isEmpty() && !isHost(hosts.getFirst())) {
            return new Refusal(400, "Bad Request: malformed Host header");
        }
        return ofFields(request.headers().iteratorCharSequence());
    }

    private static @Nullable Refusal ofFields(Iterator<Map.Entry<CharSequence, CharSequence>> fields) {
        while (fields.hasNext()) {
            Map.Entry<CharSequence, CharSequence> field = fields.next();
            if (!HttpFields.isName(field.getKey())) return new Refusal(400, "Bad Request: invalid header name");
            if (!HttpFields.isValue(field.getValue())) return BAD_REQUEST;
        }
        return null;
    }

    private static boolean isCodingKnown(List<String> codings) {
        return codings.isEmpty()
                || (codings.size() == 1 && HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(codings.getFirst()));
    }

    private static Refusal undecoded(Throwable cause) {
        return switch (cause) {
            case TooLongHttpHeaderException unused -> new Refusal(431, "Request Header Fields Too Large");
            case TooLongHttpLineException unused -> new Refusal(414, "Request URI Too Long");
            default -> BAD_REQUEST;
        };
    }

    /** Accepts a path or an absolute URI, {@code *} for {@code OPTIONS}, and a host and port for {@code CONNECT}. */
    private static boolean isTarget(HttpRequest request) {
        String target = request.uri();
        return target.startsWith("/")
                || target.indexOf("://") > 0
                || request.method().equals(HttpMethod.CONNECT)
                || (target.equals("*") && request.method().equals(HttpMethod.OPTIONS));
    }

    private static boolean isHost(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
            if (!plain && HOST_MARKS.indexOf(c) < 0) return false;
        }
        return true;
    }
}
