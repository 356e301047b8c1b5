package io.binnacle.console.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.mvcc.index.KeyRange;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.stream.IntStream;

/** Keys as the pages see them: text that is safe to show and leads back to the same bytes, in folders. */
public final class Keys {
    private static final int COLON_INDEX_MAX = 256;

    private Keys() {}

    /** Doubles a backslash, and writes as {@code \xNN} what is no UTF-8, is invisible or turns text around. */
    public static String text(Bytes key) {
        StringBuilder text = new StringBuilder();
        RawText.of(key).codePoints().forEach(point -> {
            if (point == '\\') {
                text.append("\\\\");
            } else if (isPlain(point)) {
                text.appendCodePoint(point);
            } else {
                for (byte part : RawText.bytes(Character.toString(point))) {
                    text.append("\\x").append(HexFormat.of().toHexDigits(part));
                }
            }
        });
        return text.toString();
    }

    private static boolean isPlain(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** The reverse of {@link #text}. */
    public static Bytes parse(String text) throws Problem {
        byte[] escaped = text.getBytes(UTF_8);
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        for (int at = 0; at < escaped.length; at++) {
            int left = escaped.length - at - 1;
            if (escaped[at] != '\\') {
                key.write(escaped[at]);
            } else if (left >= 1 && escaped[at + 1] == '\\') {
                key.write(escaped[++at]);
            } else if (left >= 3
                    && escaped[at + 1] == 'x'
                    && HexFormat.isHexDigit(escaped[at + 2])
                    && HexFormat.isHexDigit(escaped[at + 3])) {
                key.write(HexFormat.fromHexDigit(escaped[at + 2]) << 4 | HexFormat.fromHexDigit(escaped[at + 3]));
                at += 3;
            } else {
                throw Problem.invalid("in a key, write a backslash as \\\\ and any other byte as \\xNN");
            }
        }
        return Bytes.of(key.toByteArray());
    }

    /** The keys with a prefix. */
    public static KeyRange under(Bytes prefix) {
        return prefix.isEmpty() ? KeyRange.ALL : KeyRange.of(prefix, Range.prefixEnd(prefix));
    }

    /** The keys with a prefix, from a key on. */
    public static KeyRange under(Bytes prefix, Bytes from) {
        return new KeyRange(
                from.compareTo(prefix) > 0 ? from : prefix, under(prefix).to());
    }

    /** The key up to and including its first separator from an index on, or all of it if there is none. */
    public static Bytes child(Bytes key, int from) {
        for (int at = from; at < key.length(); at++) {
            if (isSeparator(key, at)) return key.slice(0, at + 1);
        }
        return key;
    }

    /** A slash ends a folder, and so does a colon near the start that no slash precedes, as in {@code app:user:1}. */
    static boolean isSeparator(Bytes key, int index) {
        if (key.at(index) != ':' || index >= COLON_INDEX_MAX) return key.at(index) == '/';
        return IntStream.range(0, index).noneMatch(at -> key.at(at) == '/');
    }

    /** Whether a child of a prefix has children of its own. */
    public static boolean isFolder(Bytes child, Bytes prefix) {
        return child.length() > prefix.length() && isSeparator(child, child.length() - 1);
    }

    /** The first key after this one. */
    public static Bytes after(Bytes key) {
        return key.append((byte) 0);
    }
}
