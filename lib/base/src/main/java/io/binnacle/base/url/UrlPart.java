package io.binnacle.base.url;

import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.MemberUrl.Invalid;

/**
 * Go's rules for the characters allowed in each URL component, literally or escaped ({@code %41}). Strings hold one
 * byte per character.
 */
public enum UrlPart {
    /** A user name or password. */
    USER("$&+,;=", "$&+,;=!'()*:%@"),
    HOST("!$&'()*+,;=:[]<>\"", ""),
    /** The zone after the percent sign in an IPv6 address. */
    ZONE("!$&'()*+,;=:[]<>\"", ""),
    PATH("$&+,/:;=@", "$&+,/:;=@!'()*[]%"),
    /** The fragment after the hash. */
    FRAGMENT("$&+,/:;=?@!()*", "$&+,/:;=?@!()*'[]%");

    private static final String EVERYWHERE = "-_.~";
    private static final String HEX = "0123456789ABCDEF";

    private final String plain;
    private final String admitted;

    /**
     * {@code plain}: characters printed unescaped, besides letters and digits; {@code admitted}: characters left as is
     * when already in the input.
     */
    UrlPart(String plain, String admitted) {
        this.plain = plain;
        this.admitted = admitted;
    }

    /** Whether the text needs no further escaping. */
    public boolean admits(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (!isCommon(text.charAt(at)) && admitted.indexOf(text.charAt(at)) < 0) return false;
        }
        return true;
    }

    /** Decodes the text to bytes. */
    public String decoded(String text) throws Invalid {
        StringBuilder bytes = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '%') {
                bytes.append(escaped(text, at));
                at += 2;
            } else if ((this == HOST || this == ZONE) && c < 0x80 && !isPlain(c)) {
                throw new Invalid("invalid character " + GoQuote.quote(String.valueOf(c)) + " in host name");
            } else {
                bytes.append(c);
            }
        }
        return bytes.toString();
    }

    private char escaped(String text, int at) throws Invalid {
        String escape = text.substring(at, Math.min(at + 3, text.length()));
        int high = escape.length() < 3 ? -1 : Character.digit(escape.charAt(1), 16);
        int low = escape.length() < 3 ? -1 : Character.digit(escape.charAt(2), 16);
        char value = (char) (high << 4 | low);
        boolean fits = high >= 0
                && low >= 0
                && switch (this) {
                    case HOST -> value >= 0x80 || value == '%'; // escapes are for non-ASCII characters
                    case ZONE -> value == '%' || value == ' ' || isPlain(value);
                    case USER, PATH, FRAGMENT -> true;
                };
        if (!fits) throw new Invalid("invalid URL escape " + GoQuote.quote(UrlParts.bytes(escape)));
        return value;
    }

    /** Escapes the bytes that require it. */
    public String encoded(String bytes) {
        StringBuilder text = new StringBuilder(bytes.length());
        for (int at = 0; at < bytes.length(); at++) {
            char c = bytes.charAt(at);
            if (isPlain(c)) {
                text.append(c);
            } else {
                text.append('%').append(HEX.charAt(c >> 4)).append(HEX.charAt(c & 15));
            }
        }
        return text.toString();
    }

    /** The original text if it is validly encoded, otherwise a re-escaped version. */
    String printed(String text) throws Invalid {
        String bytes = decoded(text);
        return admits(text) ? text : encoded(bytes);
    }

    private boolean isPlain(int c) {
        return isCommon(c) || plain.indexOf(c) >= 0;
    }

    private static boolean isCommon(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || EVERYWHERE.indexOf(c) >= 0;
    }
}
