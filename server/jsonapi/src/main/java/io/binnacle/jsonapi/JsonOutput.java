package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** Buffers JSON output for a client, or only measures it. Confined to one event loop. */
final class JsonOutput {

    private static final int INITIAL_BYTES = 256;

    private ByteArrayOutputStream bytes = new ByteArrayOutputStream(INITIAL_BYTES);
    private final boolean forHtml;
    private final boolean measures;
    private long measuredBytes;

    /** {@code forHtml} escapes HTML-significant characters in strings, as Go does for streamed lines. */
    JsonOutput(boolean forHtml) {
        this(forHtml, false);
    }

    private JsonOutput(boolean forHtml, boolean measures) {
        this.forHtml = forHtml;
        this.measures = measures;
    }

    /** An output that keeps nothing, and counts the bytes that this one would get. */
    JsonOutput measuring() {
        return new JsonOutput(forHtml, true);
    }

    long measuredBytes() {
        return measuredBytes;
    }

    /** Returns and clears the buffered output. */
    Bytes take() {
        Bytes taken = Bytes.of(bytes.toByteArray());
        bytes = new ByteArrayOutputStream(INITIAL_BYTES); // an open call must not keep its largest buffer
        return taken;
    }

    void raw(char ascii) {
        put(ascii);
    }

    void raw(String ascii) {
        if (measures) {
            measuredBytes += ascii.length();
        } else {
            bytes.writeBytes(ascii.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private void put(int oneByte) {
        if (measures) {
            measuredBytes++;
        } else {
            bytes.write(oneByte);
        }
    }

    /** Writes bytes in base64, with padding unless their number is a multiple of three. */
    void base64(byte[] array, int from, int length) {
        if (measures) {
            measuredBytes += Math.ceilDiv(length, 3) * 4L;
        } else {
            bytes.writeBytes(Base64.getEncoder().encode(Arrays.copyOfRange(array, from, from + length)));
        }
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
                        put(next);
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
