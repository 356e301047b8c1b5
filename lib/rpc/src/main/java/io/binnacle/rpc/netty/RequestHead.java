package io.binnacle.rpc.netty;

import io.binnacle.base.Code;
import io.binnacle.rpc.Base64Check;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses and validates a request's headers in one pass, yielding the values gRPC needs or a rejection. Checks run in
 * the order clients expect: content type, malformed fields, method.
 */
final class RequestHead {

    private static final AsciiString APPLICATION_GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString GRPC_TIMEOUT = AsciiString.cached("grpc-timeout");
    private static final AsciiString BINARY_SUFFIX = AsciiString.cached("-bin");
    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString CONNECTION = AsciiString.cached("connection");
    private static final AsciiString TE = AsciiString.cached("te");
    private static final AsciiString ACCEPT_ENCODING = AsciiString.cached("grpc-accept-encoding");

    private static final int FIELD_BYTES = 64;

    /** The compression specified by a request. */
    enum Encoding {
        /** None, or identity. */
        PLAIN,
        GZIP,
        /** An unsupported encoding. */
        UNKNOWN
    }

    private final Http2Headers headers;
    private @Nullable CharSequence contentType;
    private @Nullable CharSequence encodingName;
    private long timeoutNanos = -1;
    private @Nullable String malformed; // describes the first malformed field
    private boolean hasConnectionField;
    private int heapBytes = CallMemory.STREAM_BYTES;

    RequestHead(Http2Headers headers) {
        this.headers = headers;
        for (Map.Entry<CharSequence, CharSequence> field : headers) see(field.getKey(), field.getValue());
    }

    private void see(CharSequence name, CharSequence value) {
        heapBytes += FIELD_BYTES + 2 * (name.length() + value.length()); // as received, and as metadata
        switch (name.length()) {
            case 12 -> {
                if (AsciiString.contentEquals(ResponseHeaders.CONTENT_TYPE, name)) {
                    contentType = value;
                    return;
                }
                if (AsciiString.contentEquals(GRPC_TIMEOUT, name)) {
                    timeout(value);
                    return;
                }
            }
            case 13 -> {
                if (AsciiString.contentEquals(ResponseHeaders.GRPC_ENCODING, name)) {
                    encodingName = value;
                    return;
                }
            }
            case 10 -> {
                if (AsciiString.contentEquals(CONNECTION, name)) hasConnectionField = true;
            }
            default -> {}
        }
        if (holds(name, name.length() - BINARY_SUFFIX.length(), BINARY_SUFFIX)) binary(name, value);
    }

    private static boolean holds(CharSequence text, int at, AsciiString part) {
        return at >= 0 && AsciiString.regionMatches(text, false, at, part, 0, part.length());
    }

    private void timeout(CharSequence value) {
        try {
            timeoutNanos = GrpcTimeout.parseNanos(value);
        } catch (GrpcTimeout.Malformed wrong) {
            malformed("malformed grpc-timeout: " + wrong.getMessage());
        }
    }

    private void binary(CharSequence name, CharSequence value) {
        int wrongAt = Base64Check.firstWrong(value);
        if (wrongAt >= 0) {
            malformed("malformed binary metadata " + HttpFields.quote(value) + " in header " + HttpFields.quote(name)
                    + ": illegal base64 data at input byte " + wrongAt);
        }
    }

    private void malformed(String what) {
        if (malformed == null) malformed = what;
    }

    /** An estimate of the heap that the request's stream takes while it is open. */
    int heapBytes() {
        return heapBytes;
    }

    /** Whether there is a field that HTTP/2 forbids, for which the stream is reset. */
    boolean breaksProtocol() {
        return hasConnectionField;
    }

    /** Whether the content type claims to be any form of gRPC. */
    boolean isGrpc() {
        CharSequence type = contentType;
        return type != null && AsciiString.contains(type, APPLICATION_GRPC);
    }

    /** The HTTP status and gRPC status of a rejection. */
    record Refusal(String httpStatus, Status status) {}

    /** The reason to reject the request regardless of its path, or null if there is none. */
    @Nullable
    Refusal refusal() {
        if (answerContentType() == null) {
            return new Refusal(
                    "415",
                    new Status(
                            Code.INVALID_ARGUMENT,
                            "invalid gRPC request content-type "
                                    + HttpFields.quote(contentType == null ? "" : contentType)));
        }
        if (malformed != null) return new Refusal("400", new Status(Code.INTERNAL, malformed));
        CharSequence method = headers.method();
        if (method == null || !AsciiString.contentEquals(POST, method)) {
            return new Refusal(
                    "405",
                    new Status(
                            Code.INTERNAL,
                            "Received a HEADERS frame with :method " + HttpFields.quote(method == null ? "" : method)
                                    + " which should be POST"));
        }
        return null;
    }

    /** The response content type, echoing the request's subtype; null if the request is not gRPC. */
    @Nullable
    AsciiString answerContentType() {
        CharSequence type = contentType;
        if (type == null || !holds(type, 0, APPLICATION_GRPC)) return null;
        int length = APPLICATION_GRPC.length();
        if (type.length() == length) return ResponseHeaders.GRPC;
        char next = type.charAt(length);
        if (next != '+' && next != ';') return null;
        return AsciiString.of("application/grpc+" + type.subSequence(length + 1, type.length()));
    }

    /** The path; empty if there is none. */
    CharSequence path() {
        CharSequence path = headers.path();
        return path == null ? "" : path;
    }

    /** The client's timeout in nanoseconds; negative if there is none. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    /** The compression specified by the request. */
    Encoding encoding() {
        CharSequence name = encodingName;
        if (name == null || name.isEmpty() || "identity".contentEquals(name)) return Encoding.PLAIN;
        return "gzip".contentEquals(name) ? Encoding.GZIP : Encoding.UNKNOWN;
    }

    /** The name of an unsupported encoding. */
    String encodingName() {
        return encodingName == null ? "" : encodingName.toString();
    }

    /** The application metadata: all fields not reserved by the protocol. */
    static Metadata metadata(Http2Headers headers) {
        Metadata.Builder metadata = Metadata.builder();
        for (Map.Entry<CharSequence, CharSequence> field : headers) {
            CharSequence name = field.getKey();
            if (!reserved(name)) metadata.add(name.toString(), field.getValue().toString());
        }
        return metadata.build();
    }

    private static boolean reserved(CharSequence name) {
        if (name.isEmpty() || name.charAt(0) == ':') {
            return !AsciiString.contentEquals(Http2Headers.PseudoHeaderName.AUTHORITY.value(), name);
        }
        return AsciiString.contentEquals(TE, name)
                || AsciiString.contentEquals(GRPC_TIMEOUT, name)
                || AsciiString.contentEquals(ResponseHeaders.GRPC_ENCODING, name)
                || AsciiString.contentEquals(ACCEPT_ENCODING, name)
                || AsciiString.contentEquals(ResponseHeaders.CONTENT_TYPE, name);
    }
}
