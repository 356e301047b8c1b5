package io.binnacle.rpc.netty;

import io.binnacle.base.text.GoQuote;
import io.binnacle.rpc.Metadata;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Validation of HTTP header fields. Pure functions. */
final class HttpFields {

    private HttpFields() {}

    static boolean isName(CharSequence text) {
        return !text.isEmpty() && HttpHeaderValidationUtil.validateToken(text) < 0;
    }

    static boolean isValue(CharSequence text) {
        return HttpHeaderValidationUtil.validateValidHeaderValue(text) < 0;
    }

    /** Whether the text is valid as one space-separated part of a request line. */
    static boolean isWord(CharSequence text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c <= ' ' || c == 0x7f || c > 0xff) return false;
        }
        return !text.isEmpty();
    }

    /**
     * Adds arbitrary fields to a response as Go's HTTP library does: fields with invalid names are dropped, and invalid
     * characters in values become spaces.
     */
    static void add(Metadata fields, HttpHeaders to) {
        for (int at = 0; at < fields.size(); at++) {
            String value = fields.value(at);
            if (isName(fields.name(at))) to.add(fields.name(at), isValue(value) ? value : cleaned(value));
        }
    }

    static Metadata metadata(HttpHeaders received) {
        Metadata.Builder fields = Metadata.builder();
        for (Map.Entry<String, String> field : received) fields.add(field.getKey(), field.getValue());
        return fields.build();
    }

    private static String cleaned(String value) {
        return value.replaceAll("\\p{Cntrl}", " ").strip();
    }

    /** Quotes text from the wire, in which one char is one byte, as Go's error messages do. */
    static String quote(CharSequence text) {
        return GoQuote.quote(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
