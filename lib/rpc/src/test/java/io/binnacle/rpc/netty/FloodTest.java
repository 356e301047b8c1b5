package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.TestServer.ECHO;
import static io.binnacle.rpc.netty.TestServer.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that flood the server do not affect other clients. */
@Tag("slow")
class FloodTest {

    private static final int REFUSED_STREAM = 7;

    /** It stands still, so that a busy machine makes no pause. */
    private final AtomicLong loopNanos = new AtomicLong();

    @AutoClose
    private final TestServer server = new TestServer(ServerMemory.ofProcess(), loopNanos::get);

    @Test
    void aClientThatCancelsAtOnceTimeAndAgainIsToldToGoAndItsOpenCallsEndWell() throws IOException {
        RawClient client = server.serve(ECHO, NEVER).client();
        client.begin(1, "/test.Test/Echo");
        for (int at = 0; at <= 200; at++) {
            client.call(3 + 2 * at, "/test.Test/Never", 3);
            client.cancel(3 + 2 * at);
        }
        assertSentAway(client);

        client.complete(1, 3);
        assertThat(client.next()).isNull();
    }

    @Test
    void callsThatTimedOutDuringAPauseOfTheServerAreExcusedUpToALimit() throws IOException {
        RawClient client = server.serve(ECHO, NEVER).client();
        loopNanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
        int stream = 1;
        for (int batch = 0; batch < 101; batch++, stream += 2) {
            for (int at = 0; at < 200; at++, stream += 2) {
                client.begin(stream, "/test.Test/Never");
                client.cancel(stream);
            }
            client.expectEcho(stream, 3);
        }

        client.begin(stream, "/test.Test/Never");
        client.cancel(stream);
        assertSentAway(client);
    }

    @Test
    void mistakesThatAreAnsweredWithResetsCountAlike() throws IOException {
        RawClient client = server.serve(NEVER).client();
        for (int at = 0; at <= 200; at++) {
            client.call(1 + 2 * at, "/test.Test/Never", 3);
            client.widen(1 + 2 * at, Integer.MAX_VALUE); // too large
        }
        assertSentAway(client);
    }

    @Test
    void aHalfCloseThatCrossesTheResponseIsNoMistake() throws IOException {
        RawClient client = server.serve(ECHO).client();
        for (int stream = 1; stream < 1000; stream += 2) {
            client.begin(stream, "/test.Test/Echo");
            client.send(RawClient.DATA, 0, stream, RawClient.message(new byte[3]));
            assertThat(client.answer(stream).trailers()).containsEntry("grpc-status", "0");
            client.send(RawClient.DATA, RawClient.END_STREAM, stream, new byte[0]);
        }
    }

    @Test
    void dataAfterAHalfCloseIsAMistake() throws IOException {
        RawClient client = server.serve(NEVER).client();
        for (int at = 0; at <= 200; at++) {
            client.call(1 + 2 * at, "/test.Test/Never", 3);
            client.send(RawClient.DATA, 0, 1 + 2 * at, new byte[1]);
        }
        assertSentAway(client);
    }

    @Test
    void theCancellationOfACallThatHasCrossedTheGoAwayLeavesTheOpenCallsAlone() throws IOException {
        RawClient client = server.serve(NEVER, TestServer.ECHO).client();
        client.begin(1, "/test.Test/Echo");
        for (int stream = 3; stream < 500; stream += 2) {
            client.call(stream, "/test.Test/Never", 3);
            client.cancel(stream);
        }
        assertSentAway(client);
        client.call(501, "/test.Test/Never", 3);
        client.cancel(501);

        client.complete(1, 3);
    }

    private static void assertSentAway(RawClient client) throws IOException {
        byte[] away = client.next(RawClient.GOAWAY).payload();
        assertThat(new String(away, 8, away.length - 8, StandardCharsets.US_ASCII))
                .isEqualTo("too_many_resets");
    }

    @Test
    void aClientThatCancelsStreamsThatWereAnsweredStays() throws IOException {
        RpcMethod stream = new RpcMethod(
                "test.Test",
                "Stream",
                CallKind.SERVER_STREAM,
                TestServer.onMessage((call, unused) -> call.sendHeaders()));
        RawClient client = server.serve(ECHO, stream).client();
        for (int at = 0; at < 500; at++) {
            client.call(1 + 2 * at, "/test.Test/Stream", 3);
            client.headers(client.next(RawClient.HEADERS));
            client.cancel(1 + 2 * at);
        }
        client.expectEcho(1001, 3);
    }

    @Test
    void workThatGoesOnForACancelledCallCountsAsOne() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        RpcMethod aside = TestServer.unary(
                "Aside",
                (call, unused) -> Thread.ofVirtual().start(call.loop().elsewhere(() -> {
                    begun.countDown();
                    try {
                        goOn.await();
                    } catch (InterruptedException stopped) {
                        throw new IllegalStateException(stopped);
                    }
                })));
        RpcConfig one = RpcConfig.defaults().withMaxConcurrentStreams(1);
        RawClient client = server.serve(one, ECHO, aside).client();
        client.call(1, "/test.Test/Aside", 3);
        client.flush();
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
        client.cancel(1);
        client.call(3, "/test.Test/Echo", 3);
        RawClient.Frame refusal = client.next(RawClient.RST_STREAM);
        assertThat(refusal.stream()).isEqualTo(3);
        assertThat(refusal.payload()[3]).isEqualTo((byte) REFUSED_STREAM);

        goOn.countDown();
        int stream = 5;
        RawClient.Frame answer = null; // the pending work finishes soon
        while (answer == null || answer.type() == RawClient.RST_STREAM) {
            client.call(stream, "/test.Test/Echo", 3);
            answer = client.must();
            while (answer.stream() != stream) answer = client.must();
            stream += 2;
        }
        assertThat(answer.type()).isEqualTo(RawClient.HEADERS);
    }

    @Test
    void anAnswerLongerThanAMessageCanBeIsRefused() throws IOException {
        AtomicBoolean closed = new AtomicBoolean();
        RpcMethod huge = TestServer.unary("Huge", (call, unused) -> {
            call.send(5L << 30, new MessageBody() {
                @Override
                public Bytes next(int maxBytes) {
                    return Bytes.of(new byte[maxBytes]);
                }

                @Override
                public void close() {
                    closed.set(true);
                }
            });
            call.finish(Status.OK);
        });
        RawClient client = server.serve(huge).client();
        client.call(1, "/test.Test/Huge", 3);
        assertThat(client.answer(1).headers())
                .containsEntry("grpc-status", Integer.toString(Code.RESOURCE_EXHAUSTED.number()))
                .containsEntry(
                        "grpc-message", "grpc: trying to send message larger than max (5368709120 vs. 2147483647)");
        assertThat(closed).isTrue();
    }

    @Test
    void overTlsClientsMayPingAsOftenAsTheyLikeButNotFlood() {
        KeepAlive patient = KeepAlive.patient();
        long now = 0;
        for (int ping = 0; ping < 100_000; ping++) {
            now += TimeUnit.MILLISECONDS.toNanos(20);
            assertThat(patient.ping(now, 0)).isTrue();
        }
        int flood = 0;
        while (patient.ping(now, 0)) flood++;
        assertThat(flood).isEqualTo(1000);
    }

    @Test
    void inPlainTextTheRulesOfGrpcHold() {
        KeepAlive strict = KeepAlive.strict(TimeUnit.SECONDS.toNanos(5));
        long second = TimeUnit.SECONDS.toNanos(1);
        for (int ping = 0; ping < 3; ping++) {
            assertThat(strict.ping(ping * second, 1)).isTrue();
        }
        assertThat(strict.ping(3 * second, 1)).isFalse();
    }

    @Test
    void noMoreThanSoManyCallsAreBegunForWhoCancelsThemAll() throws IOException {
        AtomicInteger begun = new AtomicInteger();
        RpcMethod counted = new RpcMethod("test.Test", "Counted", CallKind.UNARY, call -> {
            begun.incrementAndGet();
            return NEVER.handler().start(call);
        });
        RawClient client = server.serve(counted).client();

        for (int stream = 1; stream < 4000; stream += 2) { // fits in a single read
            client.begin(stream, "/test.Test/Counted");
            client.cancel(stream);
        }
        client.next(RawClient.GOAWAY);
        assertThat(begun.get()).isEqualTo(201);
    }
}
