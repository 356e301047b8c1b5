package io.binnacle.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Code;
import io.binnacle.base.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests calls against both well-behaved and misbehaving servers. */
@Timeout(60)
@Tag("slow")
final class ChannelTest {
    private static final String PATH = "/etcdserverpb.KV/Range";
    private static final byte[] HELLO = {1, 2, 3};

    private final List<AutoCloseable> opened = new ArrayList<>();

    static Channel channel(int messageBytesMax, int keepaliveMillis, List<String> endpoints) {
        return new Channel(settings(messageBytesMax, keepaliveMillis, endpoints));
    }

    static ChannelSettings settings(int messageBytesMax, int keepaliveMillis, List<String> endpoints) {
        return new ChannelSettings(
                endpoints.stream().map(Endpoint::of).toList(),
                null,
                true,
                "",
                "test",
                messageBytesMax,
                keepaliveMillis,
                keepaliveMillis,
                false,
                ClientThreads::of);
    }

    private static Channel channel(String... endpoints) {
        return channel(Integer.MAX_VALUE, 10_000, List.of(endpoints));
    }

    /** A channel to a server that follows a script. */
    private Channel served(ScriptedServer.Script script, int... settings) throws IOException {
        ScriptedServer server = new ScriptedServer(script, settings);
        opened.add(server);
        Channel channel = channel(server.address());
        opened.add(channel);
        return channel;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) each.close();
    }

    private static long in(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static Call ask(Channel channel, byte[] message, long deadline) throws InterruptedException {
        Call call = channel.start(PATH, Map.of("client-api-version", "3.7"), deadline);
        call.send(message, true);
        return call;
    }

    private static Status end(Call call) throws InterruptedException {
        while (call.take() != null) {
            // only the final status matters
        }
        return java.util.Objects.requireNonNull(call.status());
    }

    @Test
    void aMessageMayComeInAnyPieces() throws Exception {
        byte[] message = new byte[100_000];
        new Random(1).nextBytes(message);
        Channel channel = served((in, out) -> {
            int stream = ScriptedServer.request(in);
            ScriptedServer.head(out, stream);
            byte[] all = ScriptedServer.framed(message);
            for (int at = 0, size = 1;
                    at < all.length;
                    at += size, size = Math.min(all.length - at, at < 50 ? 1 : 7_919)) {
                out.frame(FrameWriter.DATA, 0, stream, all, at, size);
            }
            ScriptedServer.end(out, stream, "grpc-status", "0");
        });
        Call call = ask(channel, HELLO, Call.FOREVER);

        assertThat(call.take()).isEqualTo(message);
        assertThat(call.take()).isNull();
        assertThat(call.status()).isEqualTo(new Status(Code.OK, ""));
    }

    @Test
    void aRequestKeepsToTheServersWindows() throws Exception {
        int window = 1_000;
        AtomicInteger overrun = new AtomicInteger();
        Channel channel = served(
                (in, out) -> {
                    int open = window;
                    boolean last = false;
                    int stream = 0;
                    while (!last) {
                        in.next();
                        if (in.type() != FrameWriter.DATA) continue;
                        stream = in.stream();
                        last = in.has(FrameWriter.END_STREAM);
                        open -= in.length();
                        overrun.addAndGet(open < 0 ? 1 : 0);
                        if (open == 0) {
                            open = 700;
                            out.numberFrame(FrameWriter.WINDOW_UPDATE, 0, 700);
                            out.numberFrame(FrameWriter.WINDOW_UPDATE, stream, 700);
                        }
                    }
                    ScriptedServer.head(out, stream);
                    ScriptedServer.end(out, stream, "grpc-status", "0");
                },
                4,
                window);
        assertThat(end(ask(channel, new byte[300_000], Call.FOREVER)).ok()).isTrue();
        assertThat(overrun).hasValue(0);
    }

    @Test
    void aCallerThatDoesNotReadIsNotSentMoreThanTheWindow() throws Exception {
        AtomicInteger sent = new AtomicInteger();
        int messages = 200;
        byte[] message = ScriptedServer.framed(new byte[100_000]);
        Channel channel = served((in, out) -> {
            int stream = ScriptedServer.request(in);
            ScriptedServer.head(out, stream);
            long open = Call.WINDOW_BYTES;
            for (int i = 0; i < messages; i++) {
                for (int at = 0, size; at < message.length; at += size) {
                    size = Math.min(16_384, message.length - at);
                    while (open < size) {
                        in.next();
                        open += in.type() == FrameWriter.WINDOW_UPDATE && in.stream() == stream ? in.numberAt(0) : 0;
                    }
                    out.frameNow(FrameWriter.DATA, 0, stream, message, at, size);
                    open -= size;
                }
                sent.incrementAndGet();
            }
            ScriptedServer.end(out, stream, "grpc-status", "0");
        });
        Call call = ask(channel, HELLO, Call.FOREVER);
        assertThat(call.take()).hasSize(100_000);
        int count = 1;
        for (byte[] next = call.take(); next != null; next = call.take()) {
            assertThat((long) sent.get() - count).isLessThan(Call.WINDOW_BYTES / 100_000 + 5);
            count++;
        }
        assertThat(count).isEqualTo(messages);
        assertThat(call.status()).isEqualTo(new Status(Code.OK, ""));
    }

    @Test
    void anErrorWithoutAnAnswerHasItsWords() throws Exception {
        Channel channel = served((in, out) -> {
            ScriptedServer.end(
                    out,
                    ScriptedServer.request(in),
                    ":status",
                    "200",
                    "content-type",
                    "application/grpc",
                    "grpc-status",
                    "3",
                    "grpc-message",
                    "etcdserver: %25 %C3%A4 %zz");
        });
        assertThat(end(ask(channel, HELLO, Call.FOREVER)))
                .isEqualTo(new Status(Code.INVALID_ARGUMENT, "etcdserver: % ä %zz"));
    }

    @Test
    void theEndsThatAServerMayMakeAreTold() throws Exception {
        assertThat(ending((out, stream) -> out.numberFrame(FrameWriter.RST_STREAM, stream, 8)))
                .isEqualTo(new Status(Code.CANCELLED, "stream terminated by RST_STREAM with error code: CANCEL"));
        assertThat(ending((out, stream) -> out.numberFrame(FrameWriter.RST_STREAM, stream, 7))
                        .untouched())
                .isTrue();
        assertThat(ending((out, stream) -> out.frameNow(FrameWriter.GOAWAY, 0, 0, new byte[8], 0, 8))
                        .untouched())
                .isTrue();
        assertThat(ending((out, stream) -> ScriptedServer.end(out, stream, ":status", "503"))
                        .code())
                .isEqualTo(Code.UNAVAILABLE);
        assertThat(ending((out, stream) -> {}))
                .isEqualTo(new Status(Code.UNAVAILABLE, "error reading from server: EOF"));
        assertThat(ending((out, stream) -> out.frameNow(77, 0, 0, new byte[20], 0, 20))
                        .code())
                .isEqualTo(Code.UNAVAILABLE);
        assertThat(ending((out, stream) -> {
                            ScriptedServer.head(out, stream);
                            out.frameNow(FrameWriter.DATA, FrameWriter.END_STREAM, stream, new byte[0], 0, 0);
                        })
                        .code())
                .isEqualTo(Code.INTERNAL);
    }

    private interface Ending {
        void make(FrameWriter out, int stream) throws IOException;
    }

    private Status ending(Ending ending) throws Exception {
        Channel channel = served((in, out) -> {
            ending.make(out, ScriptedServer.request(in));
        });
        return end(ask(channel, HELLO, in(30_000)));
    }

    @Test
    void aReplyBeyondTheLimitIsRefusedBeforeItIsTaken() throws Exception {
        try (ScriptedServer server = new ScriptedServer((in, out) -> {
                    int stream = ScriptedServer.request(in);
                    ScriptedServer.head(out, stream);
                    out.frameNow(FrameWriter.DATA, 0, stream, new byte[] {0, 0x7f, 0, 0, 0}, 0, 5);
                    in.next();
                });
                Channel channel = channel(20, 10_000, List.of(server.address()))) {
            assertThat(end(ask(channel, HELLO, Call.FOREVER)))
                    .isEqualTo(new Status(
                            Code.RESOURCE_EXHAUSTED,
                            "grpc: received message larger than max (" + 0x7f000000 + " vs. 20)"));
        }
    }

    @Test
    void aDeadlineEndsACallThatNobodyAnswers() throws Exception {
        Channel channel = served((in, out) -> {
            while (true) in.next();
        });
        assertThat(end(ask(channel, HELLO, in(100)))).isEqualTo(Status.DEADLINE);
    }

    @Test
    void aSilentServerIsFoundOut() throws Exception {
        try (ScriptedServer server = new ScriptedServer((in, out) -> {
                    while (true) {
                        in.next(); // never responds, not even to pings
                    }
                });
                Channel channel = channel(Integer.MAX_VALUE, 100, List.of(server.address()))) {
            assertThat(end(ask(channel, HELLO, Call.FOREVER)).code()).isEqualTo(Code.UNAVAILABLE);
        }
    }

    private static void answer(FrameWriter out, int stream) throws IOException {
        ScriptedServer.head(out, stream);
        out.frame(FrameWriter.DATA, 0, stream, ScriptedServer.framed(HELLO), 0, HELLO.length + 5);
        ScriptedServer.end(out, stream, "grpc-status", "0");
    }

    private static ScriptedServer answering() throws IOException {
        return new ScriptedServer((in, out) -> {
            while (true) answer(out, ScriptedServer.request(in));
        });
    }

    @Test
    void thousandsOfEndpointsWithOneThatAnswersAreNoHindrance() throws Exception {
        List<String> endpoints = new ArrayList<>();
        String nobody = "127.0.0.1:" + Ports.reserve();
        try (ScriptedServer server = answering()) {
            for (int i = 0; i < 3_000; i++) endpoints.add(nobody);
            endpoints.add(1_234, server.address());
            try (Channel channel = channel(Integer.MAX_VALUE, 10_000, endpoints)) {
                assertThat(ask(channel, HELLO, in(30_000)).take()).isEqualTo(HELLO);
            }
        }
    }

    @Test
    void callsGoRoundTheServersAndPassOverTheDead() throws Exception {
        try (ScriptedServer one = answering();
                ScriptedServer two = answering();
                Channel channel = channel("127.0.0.1:" + Ports.reserve(), one.address(), two.address())) {
            // Calls do not wait for the second server once the first is connected.
            for (int i = 0; i < 30 || one.connections() == 0 || two.connections() == 0; i++) {
                assertThat(i).as("calls to one server alone").isLessThan(100_000);
                assertThat(ask(channel, HELLO, in(30_000)).take()).isEqualTo(HELLO);
            }
            assertThat(one.connections()).isEqualTo(1);
            assertThat(two.connections()).isEqualTo(1);
        }
    }

    @Test
    void whereNobodyAnswersTheTroubleIsNamed() throws Exception {
        String nobody = "127.0.0.1:" + Ports.reserve();
        try (Channel channel = channel(nobody)) {
            assertThat(end(ask(channel, HELLO, in(300))))
                    .isEqualTo(new Status(
                            Code.DEADLINE_EXCEEDED,
                            "latest balancer error: connection error: desc = \"transport: Error while dialing:"
                                    + " dial tcp " + nobody + ": connect: connection refused\""));
        }
    }

    @Test
    void aServerThatIsBackIsFoundAgain() throws Exception {
        AtomicInteger lives = new AtomicInteger();
        Channel channel = served((in, out) -> {
            int stream = ScriptedServer.request(in);
            if (lives.getAndIncrement() > 0) {
                ScriptedServer.head(out, stream);
                ScriptedServer.end(out, stream, "grpc-status", "0");
            }
        });
        assertThat(end(ask(channel, HELLO, in(30_000))).code()).isEqualTo(Code.UNAVAILABLE);
        assertThat(end(ask(channel, HELLO, in(30_000))).ok()).isTrue();
    }

    @Test
    void aTimeIsWrittenWithAtMostEightDigits() {
        assertThat(List.of(
                        Channel.timeout(-1),
                        Channel.timeout(99_999_999),
                        Channel.timeout(5_000_000_000L),
                        Channel.timeout(Long.MAX_VALUE)))
                .containsExactly("1n", "99999999n", "5000000u", "99999999S");
    }

    @Test
    void newCallsGoToTheNewServersAndOldOnesToTheirEnd() throws Exception {
        CountDownLatch moved = new CountDownLatch(1);
        CountDownLatch left = new CountDownLatch(1);
        try (ScriptedServer before = new ScriptedServer((in, out) -> {
                    int stream = ScriptedServer.request(in);
                    ScriptedServer.head(out, stream);
                    awaitOn(moved);
                    ScriptedServer.end(out, stream, "grpc-status", "0", "grpc-message", "before");
                    try {
                        while (true) in.next();
                    } finally {
                        left.countDown();
                    }
                });
                ScriptedServer after = new ScriptedServer((in, out) -> {
                    ScriptedServer.end(out, ScriptedServer.request(in), "grpc-status", "0", "grpc-message", "after");
                });
                Channel channel = channel(before.address())) {
            Call old = ask(channel, HELLO, Call.FOREVER);

            assertThat(channel.move(List.of(Endpoint.of(after.address())))).isTrue();
            assertThat(end(ask(channel, HELLO, in(20_000)))).isEqualTo(new Status(Code.OK, "after"));
            assertThat(channel.move(List.of(Endpoint.of(after.address())))).isFalse();
            moved.countDown();

            assertThat(end(old)).isEqualTo(new Status(Code.OK, "before"));
            assertThat(left.await(20, TimeUnit.SECONDS))
                    .as("the old connection is closed")
                    .isTrue();
        }
    }

    private static void awaitOn(CountDownLatch latch) throws IOException {
        try {
            if (!latch.await(20, TimeUnit.SECONDS)) throw new IOException("waited too long");
        } catch (InterruptedException stopped) {
            throw new IOException(stopped);
        }
    }

    @Test
    void aCallerThatPollsIsToldThatThereIsNoConnectionYet() throws Exception {
        String nobody = "127.0.0.1:" + Ports.reserve();
        try (Channel channel = channel(nobody)) {
            assertThat(channel.start(PATH, Map.of(), Call.FOREVER, in(50))).isNull();
            assertThat(channel.overdue().description()).contains("connection refused");
        }
    }

    @Test
    void beforeStreamNumbersRunOutNewCallsGoToANewConnection() throws Exception {
        CountDownLatch goOn = new CountDownLatch(1);
        try (ScriptedServer server = new ScriptedServer((in, out) -> {
            for (int stream = ScriptedServer.request(in), first = stream; ; stream = ScriptedServer.request(in)) {
                if (stream != first) answer(out, stream);
                if (stream != 5) continue;
                awaitOn(goOn);
                answer(out, first);
            }
        })) {

            try (Channel channel = new Channel(settings(100, 0, List.of(server.address())), 5, false)) {
                Call lasting = ask(channel, HELLO, in(20_000));
                for (int call = 0; call < 2; call++) {
                    assertThat(end(ask(channel, HELLO, in(20_000))).code()).isEqualTo(Code.OK);
                }
                assertThat(server.connections()).isEqualTo(1);
                ask(channel, HELLO, in(20_000));
                assertThat(end(ask(channel, HELLO, in(20_000))).code()).isEqualTo(Code.OK);
                assertThat(server.connections()).isEqualTo(2);

                assertThat(lasting.status()).isNull();
                goOn.countDown();
                assertThat(end(lasting).code()).isEqualTo(Code.OK);
            }
        }
    }

    @Test
    void aChannelThatIsToldThatItPingsTooOftenPingsHalfAsOften() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        AtomicLong silentNanos = new AtomicLong();
        CountDownLatch pinged = new CountDownLatch(1);
        try (ScriptedServer server = new ScriptedServer((in, out) -> {
                    ScriptedServer.request(in);
                    if (connections.incrementAndGet() == 1) {
                        out.frameNow(FrameWriter.GOAWAY, 0, 0, new byte[] {0, 0, 0, 1, 0, 0, 0, 11}, 0, 8);
                        return;
                    }
                    long start = System.nanoTime();
                    while (in.type() != FrameWriter.PING) in.next();
                    silentNanos.set(System.nanoTime() - start);
                    pinged.countDown();
                });
                Channel channel = channel(Integer.MAX_VALUE, 300, List.of(server.address()))) {
            assertThat(end(ask(channel, HELLO, in(20_000))).code()).isEqualTo(Code.UNAVAILABLE);
            ask(channel, HELLO, in(20_000));
            assertThat(pinged.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(silentNanos.get()).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(450));
        }
    }

    @Test
    void probesAreNeverSoFrequentThatServersEndConnections() {
        assertThat(ChannelSettings.keepaliveMillis(0)).isZero();
        assertThat(ChannelSettings.keepaliveMillis(1)).isEqualTo(10_000);
        assertThat(ChannelSettings.keepaliveMillis(TimeUnit.SECONDS.toNanos(2))).isEqualTo(10_000);
        assertThat(ChannelSettings.keepaliveMillis(TimeUnit.SECONDS.toNanos(30)))
                .isEqualTo(30_000);
    }

    @Test
    void eachAddressOfANameIsTriedAndSilentConnectionsAreProbed() throws Exception {
        InetAddress nobody = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        InetAddress somebody = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (ServerSocket server = new ServerSocket(0, 1, somebody);
                Socket socket =
                        TcpDialer.dial("name", new InetAddress[] {nobody, somebody}, server.getLocalPort(), 10_000)) {
            assertThat(socket.getInetAddress()).isEqualTo(somebody);
            assertThat(socket.getKeepAlive()).isTrue();
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(15);
        }
    }
}
