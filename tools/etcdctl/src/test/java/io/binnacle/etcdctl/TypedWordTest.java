package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The expected values are the passwords that etcdctl 3.7.3 read. */
class TypedWordTest {

    /**
     * Reads the word and checks how much is left unread. On a terminal, reading into the next line would block forever.
     */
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
    void aSpaceBeyondAsciiSeparatesWordsToo() throws IOException {
        assertThat(read("pä\u00a0ss\n", 0)).isEqualTo("pä");
        assertThat(read("\u3000 \u3000pw\u3000rest\nmore", 4)).isEqualTo("pw");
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
