package io.binnacle.base.json;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoQuote;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Tokenizes a JSON value whose syntax is already validated. Only strings can still be invalid, through malformed UTF-8
 * or unpaired surrogates. Errors give 1-based line and character positions. Confined to one thread.
 */
public final class JsonText {

    private final byte[] array;
    private final int start;
    private final int end;
    private int at;

    /** Starts at the beginning of a validated value. */
    public JsonText(Bytes json) {
        array = json.array();
        start = json.offset();
        end = start + json.length();
        at = start;
    }

    /** The position of the next token, after a call to {@link #peek}. */
    public int position() {
        return at;
    }

    /** Rewinds to an offset returned by {@link #position}. */
    public void seek(int position) {
        at = position;
    }

    /** The first byte of the next token, skipping whitespace, commas and colons. */
    public int peek() {
        while (at < end && " \t\r\n,:".indexOf(array[at]) >= 0) at++;
        return at < end ? array[at] & 0xff : -1;
    }

    /** Consumes a one-byte token. */
    public void take() {
        at++;
    }

    /** The text from the given position to the current one. */
    public String since(int from) {
        return new String(array, from, at - from, StandardCharsets.UTF_8);
    }

    /** Consumes the next token and returns its source text. */
    public String token() throws BadJson {
        int first = peek();
        int from = at;
        if (first == '"') {
            string();
        } else if ("{}[]".indexOf(first) >= 0) {
            at++;
        } else {
            while (at < end && " \t\r\n,:]}".indexOf(array[at]) < 0) at++;
        }
        return since(from);
    }

    /** Skips a whole value, still validating its strings. */
    public void skipValue() throws BadJson {
        int open = 0;
        do {
            int first = peek();
            token();
            if (first == '{' || first == '[') {
                open++;
            } else if (first == '}' || first == ']') {
                open--;
            }
        } while (open > 0);
    }

    public String string() throws BadJson {
        peek();
        int from = at;
        int plain = from + 1;
        at = plain;
        StringBuilder text = null;
        while (array[at] != '"') {
            if (array[at] != '\\') {
                at++;
                continue;
            }
            if (text == null) text = new StringBuilder();
            text.append(utf8(from, plain, at));
            escape(from, text);
            plain = at;
        }
        String last = utf8(from, plain, at);
        at++;
        return text == null ? last : text.append(last).toString();
    }

    private String utf8(int token, int from, int to) throws BadJson {
        boolean ascii = true;
        for (int each = from; each < to && ascii; each++) ascii = array[each] >= 0;
        if (ascii) return new String(array, from, to - from, StandardCharsets.ISO_8859_1);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(array, from, to - from))
                    .toString();
        } catch (CharacterCodingException noUtf8) {
            throw syntax(token, "invalid UTF-8 in string");
        }
    }

    private void escape(int token, StringBuilder text) throws BadJson {
        int kind = array[at + 1];
        at += 2;
        switch (kind) {
            case 'b' -> text.append('\b');
            case 'f' -> text.append('\f');
            case 'n' -> text.append('\n');
            case 'r' -> text.append('\r');
            case 't' -> text.append('\t');
            case 'u' -> unicode(token, text);
            default -> text.append((char) kind); // the character itself
        }
    }

    private void unicode(int token, StringBuilder text) throws BadJson {
        char first = hex();
        text.append(first);
        if (!Character.isSurrogate(first)) return;
        if (end - at < 6) throw new BadJson("proto: unexpected EOF");
        int pair = at;
        boolean escaped = array[at] == '\\' && array[at + 1] == 'u';
        at += 2;
        char second = escaped ? hex() : 0;
        if (!Character.isSurrogatePair(first, second)) {
            String code = GoQuote.ascii(Arrays.copyOfRange(array, pair, pair + 6));
            throw syntax(token, "invalid escape code " + code + " in string");
        }
        text.append(second);
    }

    private char hex() {
        int value = 0;
        for (int digit = 0; digit < 4; digit++) value = 16 * value + Character.digit(array[at++], 16);
        return (char) value;
    }

    /** Creates the client-facing syntax error. */
    public BadJson syntax(int position, String what) {
        return new BadJson("proto: syntax error " + place(position) + ": " + what);
    }

    /** Creates the client-facing error for a value that does not match the message type. */
    public BadJson error(int position, String what) {
        return new BadJson("proto: " + place(position) + ": " + what);
    }

    private String place(int position) {
        int line = 1;
        int column = 1;
        for (int each = start; each < position; each++) {
            if (array[each] == '\n') {
                line++;
                column = 1;
            } else if ((array[each] & 0xc0) != 0x80) { // not a UTF-8 continuation byte
                column++;
            }
        }
        return "(line " + line + ":" + column + ")";
    }
}
