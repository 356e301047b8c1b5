package io.binnacle.etcdctl;

import io.binnacle.base.command.RawText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** The first word of standard input's first line, as {@code user add --interactive=false} takes a password. */
final class TypedWord {

    private static final int BYTES_MAX = 1 << 16;

    private TypedWord() {}

    /**
     * Reads no further than the blank after the word: on a terminal, or from a pipe that stays open, no end would come.
     */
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
