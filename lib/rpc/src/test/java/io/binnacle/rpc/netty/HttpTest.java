package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks HTTP/1.x on the shared port byte for byte, with the Date header removed. */
@SuppressWarnings("StringConcatToTextBlock") // line endings matter here and differ from a text block's
class HttpTest {

    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();

    private final HttpHandler routes = HttpRoutes.builder(
                    exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.utf8("404 page not found\n")))
            .exact(
                    "/version",
                    exchange -> exchange.respond(200, Metadata.of("Content-Type", "text/plain"), Bytes.utf8("v1")))
            .exact(
                    "/echo",
                    exchange -> exchange.readAll(
                            1000,
                            body -> exchange.respond(200, Metadata.EMPTY, body),
                            () -> exchange.respond(413, Metadata.EMPTY, Bytes.EMPTY)))
            .exact("/stream", HttpTest::stream)
            .exact("/sizes", exchange -> {
                exchange.start(Integer.parseInt(exchange.query()), Metadata.EMPTY);
                for (int size : new int[] {1, 8193, 0, 8192, 16}) exchange.write(Bytes.utf8("x".repeat(size)));
                exchange.end();
            })
            .exact("/refusing", HttpTest::refuseFirstBytes)
            .exact("/announced", exchange -> {
                exchange.start(200, Metadata.EMPTY);
                exchange.beginChunk(10_002);
                for (int size : new int[] {1, 10_000, 1}) exchange.write(Bytes.utf8("x".repeat(size)));
                exchange.write(Bytes.utf8("y"));
                exchange.end();
            })
            .exact(
                    "/wait",
                    exchange -> exchange.onClosed(() -> {
                        gone.complete(exchange.ended());
                        exchange.respond(499, Metadata.EMPTY, Bytes.utf8("bye"));
                    }))
            .exact(
                    "/upgrade",
                    exchange ->
                            exchange.upgrade(Metadata.of("Upgrade", "echo", "Connection", "Upgrade"), echo(exchange)))
            .prefix(
                    "/v3/",
                    exchange ->
                            exchange.respond(200, Metadata.EMPTY, Bytes.utf8(exchange.path() + " " + exchange.query())))
            .build();

    @AutoClose
    private final TestServer server = new TestServer();

    private static void stream(HttpExchange exchange) {
        exchange.start(200, Metadata.EMPTY);
        exchange.write(Bytes.utf8("one\n"));
        var unused = exchange.loop()
                .schedule(
                        () -> {
                            exchange.write(Bytes.utf8("two\n"));
                            exchange.end();
                        },
                        TimeUnit.MILLISECONDS.toNanos(5));
    }

    private static void refuseFirstBytes(HttpExchange exchange) {
        exchange.read(new HttpBody() {
            @Override
            public void chunk(Bytes bytes) {
                exchange.respond(400, Metadata.EMPTY, Bytes.utf8("no"));
            }

            @Override
            public void end() {}
        });
    }

    static HttpBody echo(HttpExchange exchange) {
        return new HttpBody() {
            @Override
            public void chunk(Bytes bytes) {
                exchange.write(bytes);
            }

            @Override
            public void end() {
                exchange.end();
            }
        };
    }

    private String talk(String sent) throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        return talk.send(sent).halfClose().rest().replaceAll("(?i)date: [^\r]*\r\n", "");
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        assertThat(talk("GET /version HTTP/1.1\r\nHost: a\r\n\r\nHEAD /version HTTP/1.1\r\nHost: a\r\n\r\n"
                        + "GET /v3/kv%20x?a=b HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\ncontent-length: 2\r\n\r\nv1"
                        + "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\ncontent-length: 2\r\n\r\n"
                        + "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 14\r\n\r\n/v3/kv%20x a=b");
    }

    @Test
    void oldAndOddRequestsAreAnsweredAsRecorded() throws IOException {
        assertThat(talk("GET /version HTTP/1.0\r\n\r\n"))
                .isEqualTo("HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\ncontent-length: 2\r\n\r\nv1");
        assertThat(talk("GET /version HTTP/1.1\r\n\r\n"))
                .isEqualTo("HTTP/1.1 400 Bad Request: missing required Host header\r\n"
                        + "content-type: text/plain; charset=utf-8\r\n"
                        + "connection: close\r\n\r\n"
                        + "400 Bad Request: missing required Host header");
        assertThat(talk("GET /version HTTP/1.1\r\nHost: a\r\nBad Header: x\r\n\r\n"))
                .isEqualTo("HTTP/1.1 400 Bad Request: invalid header name\r\n"
                        + "content-type: text/plain; charset=utf-8\r\n"
                        + "connection: close\r\n\r\n"
                        + "400 Bad Request: invalid header name");
        assertThat(talk("GET http://x/version HTTP/1.1\r\nHost: a\r\n\r\n")).endsWith("\r\n\r\nv1");
        assertThat(talk("OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n");
        assertThat(talk("CONNECT x:1 HTTP/1.1\r\nHost: x\r\n\r\nGET /version HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith("HTTP/1.1 404 Not Found\r\n")
                .contains("connection: close")
                .doesNotContain("200 OK");
    }

    @Test
    void bodiesAreReadWholeUpToTheirLimitAndContinueIsSent() throws IOException {
        assertThat(talk("POST /echo HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n{}"))
                .isEqualTo("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}");
        assertThat(talk("POST /echo HTTP/1.1\r\n"
                        + "Host: a\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n"
                        + "3\r\n"
                        + "abc\r\n"
                        + "2\r\n"
                        + "de\r\n"
                        + "0\r\n\r\n"
                        + "GET /version HTTP/1.1\r\n"
                        + "Host: a\r\n\r\n"))
                .contains("\r\n\r\nabcdeHTTP/1.1 200 OK")
                .endsWith("v1");
        assertThat(talk("POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 2000\r\n\r\n" + "x".repeat(2000)))
                .startsWith("HTTP/1.1 413 ")
                .contains("connection: close");
        assertThat(talk("POST /version HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello"
                        + "GET /version HTTP/1.1\r\nHost: a\r\n\r\n"))
                .hasSize(2 * "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\ncontent-length: 2\r\n\r\nv1".length());
    }

    @Test
    void streamsAreChunkedAndNotForOldClients() throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        talk.send("GET /stream HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
        assertThat(talk.rest())
                .contains("transfer-encoding: chunked")
                .endsWith("\r\n\r\n4\r\none\n\r\n4\r\ntwo\n\r\n0\r\n\r\n");
        assertThat(talk("GET /stream HTTP/1.0\r\n\r\n")).isEqualTo("HTTP/1.0 200 OK\r\n\r\none\ntwo\n");
    }

    @Test
    void shortAndLongChunksKeepTheirOrderAndStayOutOfAnswersWithoutABody() throws IOException {
        String rest = " HTTP/1.1\r\nHost: a\r\n\r\n";
        String head = "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n";
        String body = "1\r\nx\r\n2001\r\n" + "x".repeat(8193) + "\r\n2000\r\n" + "x".repeat(8192) + "\r\n10\r\n"
                + "x".repeat(16) + "\r\n0\r\n\r\n";
        assertThat(talk("GET /sizes?200" + rest + "HEAD /sizes?200" + rest + "GET /sizes?204" + rest + "GET /sizes?200"
                        + rest))
                .isEqualTo(head + body + head + "HTTP/1.1 204 No Content\r\n\r\n" + head + body);
    }

    @Test
    void anAnnouncedChunkTakesSeveralWrites() throws IOException {
        String rest = " /announced HTTP/1.1\r\nHost: a\r\n\r\n";
        String head = "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n";
        String text = "x".repeat(10_002);
        assertThat(talk("HEAD" + rest + "GET" + rest + "GET /announced HTTP/1.0\r\n\r\n"))
                .isEqualTo(head + head + "2712\r\n" + text + "\r\n1\r\ny\r\n0\r\n\r\n" + "HTTP/1.0 200 OK\r\n\r\n"
                        + text + "y");
    }

    @Test
    void theRequestAfterALongUnreadBodyIsServed() throws IOException {
        String body = "x".repeat(1 << 20);
        HttpConversation talk = server.serve(routes).talk();
        for (String rest : new String[] {
            "Content-Length: 1048576\r\n\r\n" + body,
            "Transfer-Encoding: chunked\r\n\r\n100000\r\n" + body + "\r\n0\r\n\r\n",
            "\r\n"
        }) {
            assertThat(talk.send("POST /version HTTP/1.1\r\nHost: a\r\n" + rest).answer())
                    .doesNotContain("connection:")
                    .endsWith("v1");
        }
    }

    @Test
    void aClientThatAsksForTheEndGetsItAfterItsRefusedBody() throws IOException {
        server.serve(routes);
        for (int length : new int[] {1, 1 << 20}) {
            HttpConversation talk = server.talk();
            talk.send("POST /refusing HTTP/1.0\r\nContent-Length: " + length + "\r\n\r\n" + "x".repeat(length));
            assertThat(talk.rest()).startsWith("HTTP/1.0 400 ").endsWith("no");
        }
    }

    @Test
    void aBodyThatWasNeverInvitedEndsTheConnectionAndTheResponseSaysSo() throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        talk.send("POST /version HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 5\r\n\r\n");
        assertThat(talk.rest()).contains("connection: close\r\n").endsWith("v1");
    }

    @Test
    void theDayOfADateHasTwoDigits() {
        assertThat(ServedExchange.date(Instant.parse("2027-01-08T09:05:03Z")))
                .isEqualTo("Fri, 08 Jan 2027 09:05:03 GMT");
    }

    @Test
    void aHalfClosedClientIsNoticedAndStillAnswered() throws Exception {
        assertThat(talk("GET /wait HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith("HTTP/1.1 499 status code 499\r\n")
                .endsWith("bye");
        assertThat(gone.get(5, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void anUpgradedConnectionIsAPlainStream() throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        talk.send("GET /upgrade HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n");
        assertThat(talk.head()).startsWith("HTTP/1.1 101 Switching Protocols\r\n");
        assertThat(talk.send("hello").halfClose().rest()).isEqualTo("hello");
    }
}
