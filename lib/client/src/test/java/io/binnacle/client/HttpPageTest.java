package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HttpPageTest {
    private static String body(String response) throws IOException {
        return HttpPage.body(response.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aWholePageIsReadWithOrWithoutItsLength() throws IOException {
        assertThat(body("HTTP/1.0 200 OK\r\nServer: é\r\nContent-Length: 2\r\n\r\né"))
                .isEqualTo("é");
        assertThat(body("HTTP/1.1 200 OK\r\n\r\nContent-Length: 99\r\n")).isEqualTo("Content-Length: 99\r\n");
    }

    @Test
    void aPageThatIsCutOffIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> body("HTTP/1.0 200 OK\r\ncontent-length: 10\r\n\r\nsize 12"))
                .withMessage("the page is cut off");
    }

    @Test
    void anErrorIsNoPage() {
        assertThatIOException()
                .isThrownBy(() -> body("HTTP/1.0 404 Not Found\r\n\r\ngone"))
                .withMessage("no such page");
    }
}
