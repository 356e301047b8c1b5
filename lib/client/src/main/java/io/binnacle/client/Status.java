package io.binnacle.client;

import io.binnacle.base.Code;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The final status of a call.
 *
 * @param description the server's message, or Go's wording for errors the client detects; may be empty
 * @param untouched whether the server has definitely not started processing the call
 * @param explanation what a Binnacle member adds where the description must stay etcd's; usually empty
 */
public record Status(Code code, String description, boolean untouched, String explanation) {
    static final Status DEADLINE = new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
    static final Status CANCELED = new Status(Code.CANCELLED, "context canceled");

    /** The names of the HTTP/2 error codes, in numeric order. */
    private static final String[] RESETS = {
        "NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED",
                "FRAME_SIZE_ERROR",
        "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM", "INADEQUATE_SECURITY",
                "HTTP_1_1_REQUIRED",
    };

    public Status(Code code, String description, boolean untouched) {
        this(code, description, untouched, "");
    }

    /** Creates a status for a call that the server may have started processing. */
    public Status(Code code, String description) {
        this(code, description, false);
    }

    public boolean ok() {
        return code == Code.OK;
    }

    /** The status given by a call's trailers. */
    static Status of(Map<String, String> trailers) {
        String number = trailers.get("grpc-status");
        if (number == null) return ofHttp(trailers.getOrDefault(":status", ""));
        return new Status(
                code(number),
                decoded(trailers.getOrDefault("grpc-message", "")),
                false,
                decoded(trailers.getOrDefault("binnacle-explanation", "")));
    }

    /** Parses a status number; anything unrecognized is {@link Code#UNKNOWN}. */
    private static Code code(String number) {
        if (number.isEmpty() || number.length() > 4) return Code.UNKNOWN;
        for (int at = 0; at < number.length(); at++) {
            if (number.charAt(at) < '0' || number.charAt(at) > '9') return Code.UNKNOWN;
        }
        return Code.of(Integer.parseInt(number));
    }

    /** The status for a non-gRPC response. */
    static Status ofHttp(String status) {
        Code code = switch (status) {
            case "200", "400" -> Code.INTERNAL;
            case "401" -> Code.UNAUTHENTICATED;
            case "403" -> Code.PERMISSION_DENIED;
            case "404" -> Code.UNIMPLEMENTED;
            case "429", "502", "503", "504" -> Code.UNAVAILABLE;
            default -> Code.UNKNOWN;
        };
        return new Status(
                code,
                status.equals("200")
                        ? "server closed the stream without sending trailers"
                        : "unexpected HTTP status code received from server: " + status);
    }

    static Status ofReset(int reset) {
        Code code = switch (reset) {
            case 3, 11 -> Code.RESOURCE_EXHAUSTED;
            case 7 -> Code.UNAVAILABLE;
            case 8 -> Code.CANCELLED;
            case 12 -> Code.PERMISSION_DENIED;
            default -> Code.INTERNAL;
        };
        String name = reset >= 0 && reset < RESETS.length
                ? RESETS[reset]
                : "unknown error code 0x" + Integer.toHexString(reset);
        return new Status(code, "stream terminated by RST_STREAM with error code: " + name, reset == 7);
    }

    /** Percent-decodes a message, leaving invalid escapes unchanged. */
    private static String decoded(String text) {
        if (text.indexOf('%') < 0) return text;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int at = 0; at < text.length(); at++) {
            int high = at + 2 < text.length() && text.charAt(at) == '%' ? Character.digit(text.charAt(at + 1), 16) : -1;
            int low = high >= 0 ? Character.digit(text.charAt(at + 2), 16) : -1;
            if (low >= 0) {
                bytes.write(high << 4 | low);
                at += 2;
            } else {
                bytes.write(text.charAt(at));
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
