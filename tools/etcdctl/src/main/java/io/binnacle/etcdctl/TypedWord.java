package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the first word of the first line of standard input, which is how {@code user add --interactive=false} reads a
 * password.
 */
final class TypedWord {

    private static final int BYTES_MAX = 1 << 16;
    private static final Pattern WORD = Pattern.compile("\\P{IsWhite_Space}+");

    private TypedWord() {}

    /** Stops at the whitespace after the word, because a terminal or a pipe that stays open would never reach EOF. */
    static String read(InputStream in) throws IOException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n' && word.size() < BYTES_MAX; next = in.read()) {
            if (!blank(next)) {
                word.write(next);
            } else if (first(word).isEmpty()) {
                word.reset();
            } else {
                break;
            }
        }
        return first(word);
    }

    /** As in Go, the spaces beyond ASCII separate words too. */
    private static String first(ByteArrayOutputStream typed) {
        Matcher word = WORD.matcher(RawText.of(typed.toByteArray()));
        return word.find() ? word.group() : "";
    }

    private static boolean blank(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }
}
