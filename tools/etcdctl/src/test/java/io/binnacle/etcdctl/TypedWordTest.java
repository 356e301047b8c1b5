package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Compared with what etcdctl 3.7.3 took as the password. */
class TypedWordTest {

    /** The word, and what is left unread: where that is a terminal's next line, asking for it would wait for ever. */
    private static String read(String typed, int left) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        String word = TypedWord.read(in);
        assertThat(in.available()).isEqualTo(left);
        return word;
    }

    @Test
    void aLineIsEnoughOnATerminal() throws IOException {
        assertThat(read("secret\nmore", 4)).isEqualTo("secret");
        assertThat(read(" \t pw rest", 4)).isEqualTo("pw");
        assertThat(read("\rpw\n", 0)).isEqualTo("pw");
    }

    @Test
    void anEmptyLineIsAnEmptyPassword() throws IOException {
        assertThat(read("\npw\n", 3)).isEmpty();
        assertThat(read("\r\npw\n", 3)).isEmpty();
    }

    @Test
    void theEndOfInputEndsTheWord() throws IOException {
        assertThat(read("pw", 0)).isEqualTo("pw");
    }
}
