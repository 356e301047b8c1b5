package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.TestServer.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.SharedBudget;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What clients leave open or unfinished is counted and limited. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ServerLimitsTest {

    private static final int REFUSED_STREAM = 7;
    private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String NEVER = "GET /never HTTP/1.1\r\nHost: a\r\n\r\n";

    @AutoClose
    private final TestServer server = new TestServer();

    private final SharedBudget connections = new SharedBudget(4);
    private final SharedBudget callBytes = new SharedBudget(200_000);

    private int serve(boolean closesIdle, String... probes) {
        server.serve(server.builder()
                .limits(new ServerLimits(connections, closesIdle, callBytes, List.of(probes)))
                .methods(List.of(ECHO))
                .http(ServerLimitsTest::handle));
        return server.port();
    }

    private static void handle(HttpExchange exchange) {
        if (exchange.path().equals("/never")) return;
        exchange.readAll(1 << 20, unused -> exchange.respond(204, Metadata.EMPTY, Bytes.EMPTY), exchange::abort);
    }

    private Socket connect(int port, String sent) throws IOException {
        Socket socket = server.own(new Socket(InetAddress.getLoopbackAddress(), port));
        send(socket, sent);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void expectAnswer(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).isNotNegative();
            head.append((char) next);
        }
        assertThat(head).startsWith("HTTP/1.1 204");
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) LockSupport.parkNanos(1_000_000);
    }

    @Test
    void connectionsBeyondASharedLimitWaitWhileTheOthersWorkAndComeInWhenThereIsRoom() throws IOException {
        AtomicLong most = new AtomicLong();
        connections.onReached(() -> most.accumulateAndGet(connections.used(), Math::max));
        int one = serve(false);
        int other = serve(false);
        Socket established = connect(one, GET);
        expectAnswer(established);
        List<Socket> silent = new ArrayList<>();
        for (int count = 0; count < 40; count++) silent.add(connect(one, ""));
        await(() -> !connections.hasRoom());
        Socket late = connect(other, GET);

        send(established, GET);
        expectAnswer(established);
        assertThat(late.getInputStream().available()).isZero();

        for (Socket each : silent) each.close();
        expectAnswer(late);
        await(() -> connections.used() == 2);
        assertThat(most).hasValueBetween(connections.max(), connections.max() + 1); // one for the second listener
    }

    @Test
    void aListenerAcceptsAgainIfAnotherThreadReachesTheLimitAndItsOwnLoopMakesRoom() throws IOException {
        RpcLoops pureJava = server.own(RpcLoops.startPureJava(1, "test-loop", server.failures::add));
        server.serve(RpcServer.builder(pureJava)
                .limits(new ServerLimits(connections, false, callBytes))
                .http(ServerLimitsTest::handle));
        expectAnswer(connect(server.port(), GET));

        Runnable fillAndFree = () -> {
            CompletableFuture.runAsync(() -> connections.take(connections.max()))
                    .join();
            connections.give(connections.max());
        };
        CompletableFuture.runAsync(fillAndFree, pureJava.at(0)::execute).join();
        CompletableFuture.runAsync(() -> {}, pureJava.at(0).eventLoop()).join(); // after what the other thread queued

        Socket late = connect(server.port(), GET);
        late.setSoTimeout(30_000);
        expectAnswer(late);
    }

    @Test
    void aProbeIsAnsweredBehindClientsThatHaveNoRoom() throws IOException {
        int port = serve(false, "/livez");
        List<Socket> established = new ArrayList<>();
        while (established.size() < connections.max()) {
            established.add(connect(port, GET));
            expectAnswer(established.getLast());
        }
        List<Socket> silent = new ArrayList<>();
        while (silent.size() < 20) silent.add(connect(port, ""));
        Socket client = connect(port, GET);
        Socket probe = connect(port, GET.replace("GET /", "GET /livez?verbose"));

        expectAnswer(probe);
        assertThat(client.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 503");
        try (RawClient caller = RawClient.open(port)) {
            caller.begin(1, "/test.Test/Echo");
            assertThat(caller.next(RawClient.RST_STREAM).payload()[3]).isEqualTo((byte) REFUSED_STREAM);
        }
        for (Socket each : established) {
            send(each, GET);
            expectAnswer(each);
        }
    }

    @Test
    void aProbesConnectionServesEverythingOnceThereIsRoom() throws IOException {
        int port = serve(false, "/livez");
        connections.take(connections.max());
        Socket probe = connect(port, GET.replace("GET /", "GET /livez"));
        expectAnswer(probe);

        connections.give(1);
        send(probe, GET);
        expectAnswer(probe);
    }

    @Test
    void aFullPeerPortClosesIdleConnectionsAndKeepsThoseWithARequest() throws IOException {
        int port = serve(true);
        Socket busy = connect(port, "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\n");
        Socket done = connect(port, GET);
        expectAnswer(done);
        Socket silent = connect(port, "");
        connect(port, "GET / HT");

        expectAnswer(connect(port, GET));
        assertThat(done.getInputStream().read()).isEqualTo(-1);
        assertThat(silent.getInputStream().read()).isEqualTo(-1);
        send(busy, "x");
        expectAnswer(busy);
    }

    @Test
    void aPauseOfTheServerUsesUpNoTimeOfAHandshake() throws IOException {
        AtomicLong loopNanos = new AtomicLong();
        AtomicLong readings = new AtomicLong();
        TestServer paused = server.own(new TestServer(ServerMemory.ofProcess(), () -> {
            readings.incrementAndGet();
            return loopNanos.get();
        }));
        paused.serve(paused.builder()
                .limits(new ServerLimits(connections, true, callBytes))
                .http(ServerLimitsTest::handle));
        List<Socket> silent = new ArrayList<>();
        while (silent.size() < connections.max()) silent.add(connect(paused.port(), ""));
        await(() -> paused.running().connectionCount() == silent.size());

        loopNanos.addAndGet(TimeUnit.SECONDS.toNanos(60));
        long enough = readings.get() + 10L * silent.size(); // each sweep reads the clock once for each connection
        await(() -> readings.get() > enough || connections.hasRoom());

        send(silent.getFirst(), GET);
        expectAnswer(silent.getFirst());
    }

    @Test
    void streamsBeyondTheirMemoryAreRefusedWhileOtherClientsAndOpenCallsGoOn() throws IOException {
        int port = serve(false);
        try (RawClient greedy = RawClient.open(port);
                RawClient other = RawClient.open(port)) {
            for (int stream = 1; stream < 400; stream += 2) greedy.begin(stream, "/test.Test/Echo");
            RawClient.Frame refusal = greedy.next(RawClient.RST_STREAM);
            assertThat(refusal.payload()[3]).isEqualTo((byte) REFUSED_STREAM);
            assertThat(refusal.stream() / 2).isBetween(20, (int) callBytes.max() / CallMemory.STREAM_BYTES);

            long rest = callBytes.max() - callBytes.used();
            assertThat(rest).as("left for others").isGreaterThan(callBytes.max() / 4);
            callBytes.take(rest);
            other.begin(1, "/test.Test/Echo");
            for (RawClient client : List.of(other, greedy)) client.complete(1, 3);
            callBytes.give(rest);
        }
        await(() -> callBytes.used() == 0);
    }

    @Test
    void longHeadersCountTowardsTheMemoryOfAStream() throws IOException {
        try (RawClient client = RawClient.open(serve(false))) {
            for (int stream = 1; stream < 20; stream += 2) {
                client.begin(stream, "/test.Test/Echo", "token", "t".repeat(16_000));
            }
            assertThat(client.next(RawClient.RST_STREAM).payload()[3]).isEqualTo((byte) REFUSED_STREAM);
        }
    }

    static Stream<Arguments> unfinished() {
        String text = "a".repeat(50_000);
        String post = "POST / HTTP/1.1\r\nHost: a\r\n";
        String settings = "\0\0\0\4\0\0\0\0\0";
        return Stream.of(
                Arguments.argumentSet("a first line", "GET /" + text, 50_000, " HTTP/1.1\r\nHost: a\r\n\r\n"),
                Arguments.argumentSet("a head", post + "X: " + text + text, 100_000, "\r\n\r\n"),
                Arguments.argumentSet("a body", post + "Content-Length: 50001\r\n\r\n" + text, 50_000, "a"),
                Arguments.argumentSet(
                        "trailers",
                        post + "Transfer-Encoding: chunked\r\n\r\n0\r\n" + "a:\r\n".repeat(1000),
                        100_000,
                        "\r\n"),
                Arguments.argumentSet(
                        "a call with a long head", post + "Content-Length: 1\r\nX: " + text + "\r\n\r\n", 100_000, "a"),
                Arguments.argumentSet("pipelined requests", NEVER + GET.repeat(50), 15_000, ""),
                Arguments.argumentSet(
                        "a frame",
                        RawClient.PREFACE + settings + "\0\100\0\1\4\0\0\0\1" + "a".repeat(16_000),
                        16_000,
                        ""));
    }

    @ParameterizedTest
    @MethodSource("unfinished")
    void unfinishedInputCountsAgainstItsConnectionUntilThatCloses(String sent, int bytesMin, String rest)
            throws IOException {
        Socket socket = connect(serve(false), sent);
        await(() -> server.heldBytes() >= bytesMin);
        if (!rest.isEmpty()) {
            send(socket, rest);
            expectAnswer(socket);
        }
        socket.setSoLinger(true, 0);
        socket.close();
        await(() -> server.heldBytes() == 0);
    }
}
