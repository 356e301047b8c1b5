package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RequestFailure;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure in one HTTP/1 request affects only that request; the server keeps serving all others. */
class HttpFaultsTest {

    private final CompletableFuture<Boolean> told = new CompletableFuture<>();

    private final HttpHandler routes = HttpRoutes.builder(
                    exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.EMPTY))
            .exact("/fine", exchange -> exchange.respond(200, Metadata.EMPTY, Bytes.utf8("fine")))
            .exact("/throws", unused -> broken())
            .exact("/overflows", exchange -> deeper(0))
            .exact("/later", exchange -> exchange.loop().execute(HttpFaultsTest::broken))
            .exact("/timer", exchange -> exchange.loop().schedule(HttpFaultsTest::broken, 1000))
            .exact("/body", exchange -> exchange.readAll(1000, unused -> broken(), HttpFaultsTest::broken))
            .exact(
                    "/chunk",
                    exchange -> exchange.read(new HttpBody() {
                        @Override
                        public void chunk(Bytes bytes) {
                            broken();
                        }

                        @Override
                        public void end() {}
                    }))
            .exact("/held", exchange -> {
                exchange.onClosed(() -> told.complete(exchange.ended()));
                broken();
            })
            .exact("/started", exchange -> {
                exchange.start(200, Metadata.EMPTY);
                broken();
            })
            .exact("/begun", exchange -> {
                exchange.start(200, Metadata.EMPTY);
                exchange.write(Bytes.utf8("some"));
                exchange.loop().execute(HttpFaultsTest::broken);
            })
            .exact(
                    "/fields",
                    exchange -> exchange.respond(
                            200,
                            Metadata.of("X-A", "a\u007fb\r\nX-B: c", "X-C", " \t", "X D", "e", "X-F", "\u00e9"),
                            Bytes.utf8("ok")))
            .build();

    @AutoClose
    private final TestServer server = new TestServer();

    private static void broken() {
        throw new IllegalStateException("as the test wants it");
    }

    private static int deeper(int depth) {
        return depth < 0 ? 0 : 1 + deeper(depth + 1);
    }

    private static String request(String method, String path) {
        return method + " " + path + " HTTP/1.1\r\nHost: a\r\n"
                + (method.equals("POST") ? "Content-Length: 3\r\n\r\nabc" : "\r\n");
    }

    private void assertReported(String path) {
        assertThat(server.failures)
                .map(failure -> ((RequestFailure) failure).path())
                .containsExactly(path);
        server.failures.clear();
    }

    private void answers(String method, String path) throws IOException {
        HttpConversation talk = server.talk();
        assertThat(talk.send(request(method, path)).rest())
                .as(path)
                .startsWith("HTTP/1.1 500 Internal Server Error\r\n")
                .contains("connection: close")
                .endsWith("\r\n\r\nInternal Server Error\n");
        assertReported(path);
    }

    @Test
    void whatIsThrownForARequestIsAnsweredAndHarmsNoOther() throws Exception {
        HttpConversation other = server.serve(routes).talk();
        assertThat(other.send(request("GET", "/fine")).answer()).endsWith("fine");
        for (String path : new String[] {"/throws", "/overflows", "/later", "/timer", "/body", "/held"}) {
            answers("GET", path);
        }
        for (String path : new String[] {"/body", "/chunk"}) answers("POST", path);
        assertThat(told.get(5, TimeUnit.SECONDS))
                .as("whoever holds something for the request hears of its end")
                .isTrue();
        assertThat(other.send(request("GET", "/fine")).answer()).endsWith("fine");
        assertThat(server.talk().send(request("GET", "/fine")).answer()).startsWith("HTTP/1.1 200 OK\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/started", "/begun"})
    void anAnswerThatHasBegunIsBrokenOff(String path) throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        assertThat(talk.send(request("GET", path) + request("GET", "/fine")).rest())
                .doesNotContain("0\r\n\r\n", "fine");
        assertReported(path);
    }

    @Test
    void anAnswerHoldsWhateverItIsGiven() throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        assertThat(talk.send(request("GET", "/fields")).answer())
                .contains("\r\nX-A: a b  X-B: c\r\n", "\r\nX-C: \r\n", "\r\nX-F: \u00e9\r\n")
                .doesNotContain("X D")
                .endsWith("ok");
    }
}
