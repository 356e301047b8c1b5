package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import io.binnacle.command.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits lines of standard input into words, and decodes Go's quoted strings. */
final class InputWords {
    private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|'[^']*'|[^'\"\\s]\\S*");

    private InputWords() {}

    /** Splits a line into single-quoted, double-quoted or bare words. */
    static List<String> split(String line) throws CommandFailure {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(line);
        while (matcher.find()) {
            String word = matcher.group();
            if (word.startsWith("\"")) {
                String decoded = unquote(word);
                if (decoded == null) throw CommandFailure.of(Exits.INVALID_INPUT, "invalid syntax");
                words.add(decoded);
            } else {
                words.add(word.startsWith("'") ? word.substring(1, word.length() - 1) : word);
            }
        }
        return words;
    }

    /** The value of a quoted string; null if an escape is invalid in Go. */
    static @Nullable String unquote(String quoted) {
        if (quoted.startsWith("`")) {
            return quoted.substring(1, quoted.length() - 1).replace("\r", "");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int end = quoted.length() - 1;
        int at = 1;
        while (at < end) {
            int rune = quoted.codePointAt(at);
            at += Character.charCount(rune);
            if (rune != '\\') {
                bytes.writeBytes(RawText.bytes(Character.toString(rune)));
                continue;
            }
            at = escape(quoted, at, end, bytes);
            if (at < 0) return null;
        }
        return RawText.of(bytes.toByteArray());
    }

    private static int escape(String text, int from, int end, ByteArrayOutputStream bytes) {
        if (from >= end) return -1;
        char c = text.charAt(from);
        int simple = "abfnrtv\\\"".indexOf(c);
        if (simple >= 0) {
            bytes.write("\u0007\b\f\n\r\t\u000b\\\"".charAt(simple));
            return from + 1;
        }
        int digits = switch (c) {
            case 'x' -> 2;
            case 'u' -> 4;
            case 'U' -> 8;
            default -> c >= '0' && c <= '7' ? 3 : 0;
        };
        boolean octal = c >= '0' && c <= '7';
        int begin = octal ? from : from + 1;
        if (digits == 0 || begin + digits > end) return -1;
        int value;
        try {
            value = Integer.parseInt(text.substring(begin, begin + digits), octal ? 8 : 16);
        } catch (NumberFormatException e) {
            return -1; // not digits
        }
        if (c == 'u' || c == 'U') {
            if (!Character.isValidCodePoint(value) || (value >= 0xd800 && value < 0xe000)) return -1;
            bytes.writeBytes(Character.toString(value).getBytes(StandardCharsets.UTF_8));
        } else if (value > 255) {
            return -1;
        } else {
            bytes.write(value);
        }
        return begin + digits;
    }
}
