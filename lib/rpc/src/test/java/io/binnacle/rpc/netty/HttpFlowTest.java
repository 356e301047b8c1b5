package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when an HTTP/1 connection is read, how long a client may stall, and what happens on timeout. */
@Tag("slow")
class HttpFlowTest {

    private static final int LONG_BYTES = 32 << 20; // more than a loopback connection buffers
    private static final long ANSWER_BYTES = 192L << 20; // bytes to read from an endless response
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final Bytes PIECE = Bytes.of(new byte[LONG_BYTES]);

    private final CompletableFuture<Boolean> left = new CompletableFuture<>();

    private final HttpHandler routes = HttpRoutes.builder(
                    exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.EMPTY))
            .exact("/fine", exchange -> exchange.respond(200, Metadata.EMPTY, Bytes.utf8("fine")))
            .exact("/long", exchange -> exchange.respond(200, Metadata.EMPTY, Bytes.of(new byte[LONG_BYTES])))
            .exact("/endless", exchange -> {
                exchange.start(200, Metadata.EMPTY);
                exchange.onWritable(() -> fill(exchange));
                fill(exchange);
            })
            .exact("/upload", exchange -> {
                exchange.onClosed(() -> left.complete(exchange.ended()));
                exchange.readAll(1000, body -> exchange.respond(200, Metadata.EMPTY, body), exchange::abort);
            })
            .exact("/patient", HttpFlowTest::readPatiently)
            .exact("/paused", HttpFlowTest::takeSlowly)
            .build();

    @AutoClose
    private final TestServer server = new TestServer();

    private static void fill(HttpExchange exchange) {
        while (exchange.writable()) exchange.write(PIECE);
    }

    /** Pauses after the first chunk for longer than a client is allowed to stall. */
    private static void takeSlowly(HttpExchange exchange) {
        exchange.read(new HttpBody() {
            private boolean paused;

            @Override
            public void chunk(Bytes bytes) {
                if (paused) return;
                paused = true;
                exchange.pauseBody(true);
                var unused = exchange.loop().schedule(() -> exchange.pauseBody(false), 3 * PATIENCE_NANOS);
            }

            @Override
            public void end() {
                exchange.respond(200, Metadata.EMPTY, Bytes.utf8("taken"));
            }
        });
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n";
    }

    private static String post(String path, String body) {
        return "POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\n" + body;
    }

    @Test
    void theNextRequestIsTakenAfterAnAnswerThatHadToWait() throws IOException {
        HttpConversation talk = server.serve(routes).talk();
        for (int round = 0; round < 3; round++) {
            assertThat(talk.send(get("/long")).answer()).hasSizeGreaterThan(LONG_BYTES);
            assertThat(talk.send(get("/fine")).answer()).endsWith("fine");
        }
    }

    @Test
    void whatIsSentBehindALongAnswerWaitsWithTheClient() throws IOException {
        server.serve(routes);
        SocketChannel client =
                server.own(SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port())));
        client.write(ByteBuffer.wrap(get("/endless").getBytes(StandardCharsets.US_ASCII)));
        client.configureBlocking(false);
        ByteBuffer requests = ByteBuffer.wrap(get("/fine").repeat(10_000).getBytes(StandardCharsets.US_ASCII));
        ByteBuffer answer = ByteBuffer.allocate(1 << 20);
        long sent = 0;
        long early = 0;
        for (long read = 0; read < ANSWER_BYTES; read += answer.position()) {
            if (!requests.hasRemaining()) requests.rewind();
            sent += client.write(requests);
            client.read(answer.clear());
            if (read < ANSWER_BYTES / 4) early = sent;
        }
        assertThat(sent).as("what the buffers of the connection hold").isEqualTo(early);
    }

    private TestServer impatient() {
        RpcConfig config = RpcConfig.defaults().withHeadRead(PATIENCE_NANOS).withBodySilence(PATIENCE_NANOS);
        return server.serve(server.builder().config(config).http(routes));
    }

    @Test
    void theHeadOfEachRequestHasToComeInTime() throws IOException {
        impatient();

        assertThat(server.talk().send("GET /fine HTTP/1.1\r\nHost: a\r\n").rest())
                .isEmpty();
        HttpConversation next = server.talk();
        assertThat(next.send(get("/fine")).answer()).endsWith("fine");
        assertThat(next.send("GET /fine HT").rest()).isEmpty();
    }

    @Test
    void anIdleConnectionIsKept() throws Exception {
        HttpConversation talk = impatient().talk();
        assertThat(talk.send(get("/fine")).answer()).endsWith("fine");
        CompletableFuture<Boolean> later = new CompletableFuture<>();
        var unused = server.loops.at(0).schedule(() -> later.complete(true), 3 * PATIENCE_NANOS);
        assertThat(later.get(5, TimeUnit.SECONDS)).isTrue();
        assertThat(talk.send(get("/fine")).answer()).endsWith("fine");
    }

    @Test
    void aBodyThatStaysAwayIsGivenUp() throws Exception {
        HttpConversation talk = impatient().talk();
        assertThat(talk.send(post("/upload", "ab")).rest())
                .startsWith("HTTP/1.1 400 Bad Request\r\n")
                .endsWith("error reading body\n");
        assertThat(left.get(5, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void aReaderMayWaitLongerThanTheServerButNotForEver() throws IOException {
        HttpConversation talk = impatient().talk();
        long began = System.nanoTime();
        assertThat(talk.send(post("/patient", "ab")).rest()).endsWith("error reading body\n");
        assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(3 * PATIENCE_NANOS);
    }

    private static void readPatiently(HttpExchange exchange) {
        exchange.read(new HttpBody() {
            @Override
            public void chunk(Bytes bytes) {}

            @Override
            public void end() {}

            @Override
            public long patienceNanos() {
                return 3 * PATIENCE_NANOS;
            }
        });
    }

    @Test
    void aBodyThatTheServerLeavesWaitingIsNotGivenUp() throws IOException {
        HttpConversation talk = impatient().talk();
        assertThat(talk.send(post("/paused", "ab")).send("cd").answer()).endsWith("taken");
    }

    @Test
    void anUploadThatIsBrokenOffIsOver() throws Exception {
        server.serve(routes);
        HttpConversation talk = server.talk();
        HttpConversation whole = server.talk();
        HttpConversation unread = server.talk();
        assertThat(talk.send(post("/upload", "ab")).halfClose().rest()).startsWith("HTTP/1.1 400 Bad Request\r\n");
        assertThat(left.get(5, TimeUnit.SECONDS)).isFalse();
        assertThat(whole.send(post("/upload", "abcd")).halfClose().rest())
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("abcd");
        assertThat(unread.send(post("/fine", "ab")).halfClose().rest())
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("fine");
    }
}
