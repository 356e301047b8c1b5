package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How much of a large request the transport takes before its handler can pause it. */
class FirstReadTest {

    @AutoClose
    private final TestServer server = new TestServer();

    @Test
    void aBodyOnAReusedConnectionBeginsWithASmallRead() throws IOException {
        String request = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\n" + "v".repeat(1_000_000);
        HttpConversation client =
                server.serve(FirstReadTest::answerWithTheFirstChunksLength).talk();
        client.send(request).answer();
        String answer = client.send(request).answer();
        assertThat(Integer.parseInt(answer.substring(answer.lastIndexOf('\n') + 1)))
                .isBetween(1, 4096);
    }

    private static void answerWithTheFirstChunksLength(HttpExchange exchange) {
        exchange.read(new HttpBody() {
            private int firstBytes;

            @Override
            public void chunk(Bytes bytes) {
                if (firstBytes == 0) firstBytes = bytes.length();
            }

            @Override
            public void end() {
                exchange.respond(200, Metadata.EMPTY, Bytes.utf8(Integer.toString(firstBytes)));
            }
        });
    }
}
