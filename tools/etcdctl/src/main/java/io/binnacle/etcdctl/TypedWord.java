package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the first word of the first line of standard input, which is how {@code user add --interactive=false} reads a
 * password.
 */
final class TypedWord {

    private static final int BYTES_MAX = 1 << 16;

    private TypedWord() {}

    /** Stops at the whitespace after the word, because a terminal or a pipe that stays open would never reach EOF. */
    static String read(InputStream in) throws IOException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n' && word.size() < BYTES_MAX; next = in.read()) {
            if (!blank(next)) {
                word.write(next);
            } else if (word.size() > 0) {
                break;
            }
        }
        return RawText.of(word.toByteArray());
    }

    private static boolean blank(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }
}
