package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small requests to other members. */
@Tag("slow")
class PeerRequestsTest {

    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final RpcLoops loops = RpcLoops.start(2, "requests", failures::add);
    private final PeerRequests requests = new PeerRequests(new NettyHttpClient(loops, null), loops.loops());
    private final TestServer server = new TestServer()
            .serve(HttpRoutes.builder(
                            exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.utf8("404 page not found\n")))
                    .exact("/echo", PeerRequestsTest::echo)
                    .exact("/long", PeerRequestsTest::endless)
                    .build());

    private static void echo(HttpExchange exchange) {
        String asked = exchange.method() + " " + exchange.query() + " "
                + exchange.headers().get("x-more");
        exchange.readAll(1 << 20, body -> exchange.respond(200, Metadata.of("X-Asked", asked), body), exchange::abort);
    }

    private static void endless(HttpExchange exchange) {
        exchange.start(200, Metadata.EMPTY);
        Bytes piece = Bytes.of(new byte[1 << 16]);
        Runnable fill = () -> {
            while (exchange.writable()) exchange.write(piece);
        };
        exchange.onWritable(fill);
        fill.run();
    }

    @AfterEach
    void end() {
        server.close();
        loops.close();
        assertThat(failures).isEmpty();
    }

    private String here() {
        return "http://127.0.0.1:" + server.port();
    }

    private PeerAnswer ask(List<String> urls, String method, String path, Bytes body, long timeoutMillis) {
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        requests.call(
                urls,
                method,
                path,
                Metadata.of("X-More", "m"),
                body,
                TimeUnit.MILLISECONDS.toNanos(timeoutMillis),
                then -> {
                    if (!answer.complete(then)) failures.add(new AssertionError("answered twice"));
                });
        return answer.orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Test
    void whatIsAskedIsAnswered() {
        for (String method : List.of("GET", "POST")) { // members request hashes with a GET that has a body
            PeerAnswer.Answered answer =
                    (PeerAnswer.Answered) ask(List.of(here()), method, "/echo?a=b", Bytes.utf8("{}"), 5000);
            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.body().toUtf8()).isEqualTo("{}");
            assertThat(answer.headers().get("x-asked")).isEqualTo(method + " a=b m");
        }
        assertThat(((PeerAnswer.Answered) ask(List.of(here()), "GET", "/none", Bytes.EMPTY, 5000)).status())
                .isEqualTo(404);
    }

    @Test
    void theNextUrlIsAskedWhereOneDoesNotAnswer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String mute = "http://127.0.0.1:" + silent.getLocalPort();
            PeerAnswer answer =
                    ask(List.of("unix://x", "http://127.0.0.1:1", mute, here()), "GET", "/echo", Bytes.EMPTY, 2000);
            assertThat(answer).isInstanceOf(PeerAnswer.Answered.class);
            assertThat(ask(List.of(mute), "GET", "/echo", Bytes.EMPTY, 200))
                    .isEqualTo(new PeerAnswer.Failed("context deadline exceeded"));
        }
    }

    @Test
    void aTokenThatNoFieldMayHoldIsToldToTheCaller() {
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        requests.call(
                List.of(here()),
                "POST",
                "/echo",
                Metadata.of("Authorization", "a\u007fb"),
                Bytes.EMPTY,
                TimeUnit.SECONDS.toNanos(5),
                answer::complete);
        assertThat(answer.orTimeout(10, TimeUnit.SECONDS).join())
                .isEqualTo(new PeerAnswer.Failed("net/http: invalid header field value for \"Authorization\""));
    }

    @Test
    void whereNobodyAnswersTheLastReasonIsTold() {
        assertThat(ask(List.of("http://127.0.0.1:1"), "GET", "/", Bytes.EMPTY, 2000))
                .isEqualTo(new PeerAnswer.Failed("dial tcp 127.0.0.1:1: connect: connection refused"));
        assertThat(ask(List.of(), "GET", "/", Bytes.EMPTY, 2000)).isInstanceOf(PeerAnswer.Failed.class);
        assertThat(ask(List.of(here()), "GET", "/long", Bytes.EMPTY, 20_000))
                .isEqualTo(new PeerAnswer.Failed("response too large"));
    }
}
