package io.binnacle.rpc.netty;

import io.binnacle.rpc.Metadata;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaders;

/** What may stand in a field of an HTTP head. Pure functions. */
final class HttpFields {

    private HttpFields() {}

    static boolean isName(CharSequence text) {
        return !text.isEmpty() && HttpHeaderValidationUtil.validateToken(text) < 0;
    }

    static boolean isValue(CharSequence text) {
        return HttpHeaderValidationUtil.validateValidHeaderValue(text) < 0;
    }

    /** Whether a text may stand between the spaces of a request line. */
    static boolean isWord(CharSequence text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c <= ' ' || c == 0x7f || c > 0xff) return false;
        }
        return !text.isEmpty();
    }

    /**
     * Adds fields to an answer, whatever they hold, as Go's HTTP library does: a name that is none is left out, and in
     * a value spaces stand for what it may not contain.
     */
    static void add(Metadata fields, HttpHeaders to) {
        for (int at = 0; at < fields.size(); at++) {
            String value = fields.value(at);
            if (isName(fields.name(at))) to.add(fields.name(at), isValue(value) ? value : cleaned(value));
        }
    }

    private static String cleaned(String value) {
        StringBuilder clean = new StringBuilder(value.length());
        for (int at = 0; at < value.length(); at++) {
            char c = value.charAt(at);
            clean.append(c < ' ' || c == 0x7f ? ' ' : c);
        }
        return clean.toString().strip();
    }
}
