package io.binnacle.base.json;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads the tokens of a JSON value whose grammar is known to be right. What may still be wrong is in strings: bytes
 * that are not UTF-8, and halves of surrogate pairs. Places are told in lines and characters, from 1. Owned by one
 * thread.
 */
public final class JsonText {

    private final byte[] array;
    private final int start;
    private final int end;
    private int at;

    /** Reads such a value from its beginning. */
    public JsonText(Bytes json) {
        array = json.array();
        start = json.offset();
        end = start + json.length();
        at = start;
    }

    /** Where the next token is, once {@link #peek} has been asked. */
    public int position() {
        return at;
    }

    /** Goes back to a place that {@link #position} told. */
    public void seek(int position) {
        at = position;
    }

    /** The first byte of the next token: blanks, commas and colons are passed over. */
    public int peek() {
        while (at < end && " \t\r\n,:".indexOf(array[at]) >= 0) at++;
        return at < end ? array[at] & 0xff : -1;
    }

    /** Takes a token of one byte. */
    public void take() {
        at++;
    }

    /** The bytes from a place on up to here. */
    public String since(int from) {
        return new String(array, from, at - from, StandardCharsets.UTF_8);
    }

    /** Takes the next token and gives it as it stands. */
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

    /** Takes a whole value, to throw it away; its strings must be right all the same. */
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

    /** Takes a string. */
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
            default -> text.append((char) kind); // itself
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
            throw syntax(token, "invalid escape code \"" + quoted(pair, pair + 6) + "\" in string");
        }
        text.append(second);
    }

    /** Bytes as Go shows them between quotes. */
    private String quoted(int from, int to) {
        StringBuilder text = new StringBuilder();
        for (int each = from; each < to; each++) {
            byte next = array[each];
            if (next == '"' || next == '\\') text.append('\\');
            if (next < 0x20) {
                text.append(String.format("\\x%02x", next));
            } else {
                text.append((char) next);
            }
        }
        return text.toString();
    }

    private char hex() {
        int value = 0;
        for (int digit = 0; digit < 4; digit++) value = 16 * value + Character.digit(array[at++], 16);
        return (char) value;
    }

    /** What a client is told about an error of grammar. */
    public BadJson syntax(int position, String what) {
        return new BadJson("proto: syntax error " + place(position) + ": " + what);
    }

    /** What a client is told about a value that does not fit the message. */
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
            } else if ((array[each] & 0xc0) != 0x80) { // not within a character
                column++;
            }
        }
        return "(line " + line + ":" + column + ")";
    }
}
