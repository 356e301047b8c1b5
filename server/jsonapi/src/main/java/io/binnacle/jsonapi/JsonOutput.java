package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Buffers JSON output for a client. Confined to one event loop. */
final class JsonOutput {

    private static final int INITIAL_BYTES = 256;

    private ByteArrayOutputStream bytes = new ByteArrayOutputStream(INITIAL_BYTES);
    private final boolean forHtml;

    /** {@code forHtml} escapes HTML-significant characters in strings, as Go does for streamed lines. */
    JsonOutput(boolean forHtml) {
        this.forHtml = forHtml;
    }

    /** Returns and clears the buffered output. */
    Bytes take() {
        Bytes taken = Bytes.of(bytes.toByteArray());
        bytes = new ByteArrayOutputStream(INITIAL_BYTES); // an open call must not keep its largest buffer
        return taken;
    }

    void raw(char ascii) {
        bytes.write(ascii);
    }

    void raw(String ascii) {
        raw(ascii.getBytes(StandardCharsets.ISO_8859_1));
    }

    void raw(byte[] json) {
        bytes.write(json, 0, json.length);
    }

    /** Writes part of a UTF-8 string, without the enclosing quotes. */
    void text(byte[] array, int from, int length) {
        for (int at = from; at < from + length; at++) {
            byte next = array[at];
            switch (next) {
                case '"' -> raw("\\\"");
                case '\\' -> raw("\\\\");
                case '\b' -> raw("\\b");
                case '\f' -> raw("\\f");
                case '\n' -> raw("\\n");
                case '\r' -> raw("\\r");
                case '\t' -> raw("\\t");
                default -> {
                    boolean markup = forHtml && (next == '<' || next == '>' || next == '&');
                    if ((next >= 0 && next < 0x20) || markup) {
                        raw(String.format("\\u%04x", next));
                    } else {
                        bytes.write(next);
                    }
                }
            }
        }
    }

    /** Writes a status in its client-facing form. */
    void status(Status status) {
        byte[] message = status.message().getBytes(StandardCharsets.UTF_8);
        raw("{\"code\":" + status.code().number());
        if (message.length > 0) {
            raw(",\"message\":\"");
            text(message, 0, message.length);
            raw('"');
        }
        raw('}');
    }
}
