package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.RequestBuffer;
import io.grpc.testing.integration.Messages.SimpleRequest;
import io.grpc.testing.integration.Messages.SimpleResponse;
import io.grpc.testing.integration.TestServiceGrpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large requests wait in their clients while memory is full, and nothing else does. */
@Tag("slow")
class RequestPermitsTest {

    private static final String PUT = "/grpc.testing.TestService/UnaryCall";
    /** As with the chart's 512 MiB. */
    private static final int BUFFER_BYTES = 48 << 20;

    private static final byte[] PREFIX_OF_A_MEBIBYTE = {0, 0, 0x10, 0, 0};

    /** The lengths of the requests that the service has seen. */
    private final ConcurrentLinkedQueue<Integer> seen = new ConcurrentLinkedQueue<>();

    private final AtomicLong peakBytes = new AtomicLong();
    private final ServerMemory memory = new ServerMemory(DirectMemory.ofProcess(), BUFFER_BYTES);
    /** What other clients hold. Its time stands still, so it is never closed. */
    private final Buffers.Account others = memory.clients.new Ticker().open(() -> {});

    @AutoClose
    private final TestServer server = new TestServer(memory, System::nanoTime);

    /** The service holds each request for a millisecond. */
    RequestPermitsTest() {
        var handler = TestServer.onMessage((call, message) -> {
            seen.add(message.length());
            peakBytes.accumulateAndGet(memory.heap().used(), Math::max);
            call.loop().schedule(() -> call.reply(Bytes.EMPTY), TimeUnit.MILLISECONDS.toNanos(1));
        });
        server.serve(
                TestServer.ECHO,
                TestServer.NEVER,
                new RpcMethod("test.Test", "EachEchoed", CallKind.BIDI, call -> {
                    call.request(Integer.MAX_VALUE);
                    return TestServer.onMessage((same, message) -> same.send(Bytes.EMPTY))
                            .start(call);
                }),
                new RpcMethod("grpc.testing.TestService", "UnaryCall", CallKind.UNARY, handler));
    }

    private void fillAllButTheReserve() {
        new RequestBuffer(others).reserve(BUFFER_BYTES / 8 * 3, new ManualLoop(), () -> {});
    }

    /** The frames that the server has sent in response to everything so far. */
    private static List<RawClient.Frame> settle(RawClient client) throws IOException {
        client.call(Integer.MAX_VALUE, "/test.Test/Echo", 1);
        List<RawClient.Frame> frames = new ArrayList<>();
        for (var frame = client.must(); frame.stream() != Integer.MAX_VALUE; frame = client.must()) frames.add(frame);
        while (!client.must().ends()) {} // the rest of the echo
        return frames;
    }

    private static void beginMebibyte(RawClient client, int stream, int frames) throws IOException {
        client.begin(stream, PUT);
        client.send(RawClient.DATA, 0, stream, PREFIX_OF_A_MEBIBYTE);
        for (int sent = 0; sent < frames; sent++) client.send(RawClient.DATA, 0, stream, new byte[16_000]);
    }

    private static int awaitWindow(RawClient client, int stream) throws IOException {
        RawClient.Frame update = client.next(RawClient.WINDOW_UPDATE);
        while (update.stream() != stream) update = client.next(RawClient.WINDOW_UPDATE);
        return ByteBuffer.wrap(update.payload()).getInt();
    }

    private static int awaitFirstWindow(RawClient client) throws IOException {
        ByteBuffer settings = ByteBuffer.wrap(client.next(RawClient.SETTINGS).payload());
        assertThat(settings.getShort()).as("SETTINGS_INITIAL_WINDOW_SIZE").isEqualTo((short) 4);
        return settings.getInt();
    }

    @Test
    void aLargeRequestGetsNoWindowUntilThereIsMemoryAndSmallerOnesPassIt() throws IOException {
        fillAllButTheReserve();
        RawClient client = server.client();
        beginMebibyte(client, 1, 3);
        client.call(3, PUT, 16_000);
        client.call(5, PUT, 100);
        assertThat(settle(client)).noneMatch(frame -> frame.stream() == 1);
        assertThat(seen).containsExactly(16_000, 100);

        others.close();
        assertThat(awaitWindow(client, 1)).isGreaterThanOrEqualTo(1 << 20);
    }

    @Test
    void aCompressedRequestReservesWhatItCouldBecome() throws IOException {
        fillAllButTheReserve();
        RawClient client = server.client();
        byte[] message =
                RawClient.message(Gzip.compress(Bytes.of(new byte[2_000_000])).toByteArray());
        message[0] = 1;
        client.begin(1, PUT, "grpc-encoding", "gzip");
        client.send(RawClient.DATA, RawClient.END_STREAM, 1, message);
        client.expectEcho(3, 1);
        assertThat(seen).isEmpty();

        others.close();
        assertThat(client.answer(1).trailers()).containsEntry("grpc-status", "0");
        assertThat(seen).containsExactly(2_000_000);
    }

    @Test
    void aRequestCountsUntilItIsAnswered() throws IOException {
        RawClient client = server.client();
        client.call(1, "/test.Test/Never", 10_000);
        client.ping();
        assertThat(server.heldBytes()).isEqualTo(10_000);

        client.cancel(1);
        client.ping();
        assertThat(server.heldBytes()).isZero();
    }

    @Test
    void aSenderThatHasStoppedKeepsNoOtherWaitingAndStaysWhileThereIsOverdraft() throws IOException {
        new RequestBuffer(others).reserve(17 << 20, new ManualLoop(), () -> {});
        RawClient silent = server.client();
        beginMebibyte(silent, 1, 1);
        awaitWindow(silent, 1);

        RawClient waiting = server.client();
        beginMebibyte(waiting, 1, 1);
        assertThat(awaitWindow(waiting, 1)).isGreaterThanOrEqualTo(1 << 20);
        silent.expectEcho(3, 1);
    }

    @Test
    void aConnectionThatHasSentALargeRequestMaySendAnotherWithoutAsking() throws IOException {
        RawClient client = server.client();
        beginMebibyte(client, 1, 0);
        assertThat(awaitFirstWindow(client)).isEqualTo(1 << 20);
        assertThat(memory.clients.windows().used()).isEqualTo(2 << 20);
    }

    @Test
    void windowsGrowOnlyAsFarAsTheOverdraftCoversThemAndThoseOfSmallerRequestsLast() throws IOException {
        memory.clients.windows().take(memory.clients.windows().max() - (3 << 20));
        RawClient large = server.client();
        beginMebibyte(large, 1, 0);
        assertThat(settle(large)).noneMatch(frame -> frame.type() == RawClient.SETTINGS);

        RawClient smaller = server.client();
        smaller.begin(1, PUT);
        smaller.send(RawClient.DATA, 0, 1, new byte[] {0, 0, 0x03, 0, 0});
        assertThat(awaitFirstWindow(smaller)).isEqualTo(256 << 10);
    }

    @Test
    void aRequestThatIsCutShortFails() throws IOException {
        RawClient client = server.client();
        beginMebibyte(client, 1, 1);
        client.send(RawClient.DATA, RawClient.END_STREAM, 1);
        assertThat(client.answer(1).headers()).containsEntry("grpc-message", "unexpected EOF");
    }

    @Test
    void aWaitingRequestThatFindsTheOverdraftNearlyFullIsRefusedAfterTheWindowsAreNarrowed() throws IOException {
        new RequestBuffer(others).hold(BUFFER_BYTES / 5 * 4);
        RawClient client = server.client();
        client.call(1, PUT, 10_000);
        assertThat(client.answer(1).trailers()).as("one that need not wait").containsEntry("grpc-status", "0");

        fillAllButTheReserve();
        beginMebibyte(client, 3, 1);
        assertThat(awaitFirstWindow(client)).isEqualTo(2052);
        assertThat(client.next(RawClient.RST_STREAM).payload()).containsExactly(0, 0, 0, 7);
    }

    @Test
    void cancelledRequestsLeaveNothingBehind() throws IOException {
        RawClient client = server.client();
        for (int stream = 1; stream < 60; stream += 2) beginMebibyte(client, stream, stream % 4);
        for (int stream = 1; stream < 60; stream += 2) client.cancel(stream);
        settle(client);
        assertThat(server.heldBytes()).isZero();
    }

    @Test
    void anOpenStreamWhoseWindowIsNarrowedBelowWhatItHasSentGetsMore() throws IOException {
        fillAllButTheReserve();
        RawClient client = server.client();
        client.begin(1, "/test.Test/EachEchoed");
        client.send(RawClient.DATA, 0, 1, RawClient.message(new byte[10_000]));
        beginMebibyte(client, 3, 0);
        assertThat(awaitFirstWindow(client)).isEqualTo(2052);

        client.send(RawClient.SETTINGS, RawClient.ACK, 0);
        assertThat(awaitWindow(client, 1)).isEqualTo(10_005);
    }

    @Test
    void clientsThatUseUpTheOverdraftGetNoPeerClosed() throws IOException {
        new RequestBuffer(others).hold(2 * BUFFER_BYTES);
        ServerLimits none = ServerLimits.none();
        server.serve(server.builder()
                .limits(new ServerLimits(none.connections(), false, none.callBytes(), List.of(), true))
                .http(exchange -> exchange.readAll(
                        1 << 20, body -> exchange.respond(200, exchange.headers(), body), exchange::abort)));
        String request = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 500000\r\n\r\n" + "v".repeat(500_000);
        assertThat(server.talk().send(request).answer()).endsWith("v".repeat(500_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {30_000, 100_000, 1_000_000})
    void aBurstOfAHundredMegabytesIsAnsweredAndMostlyStaysInTheClient(int bytes) throws Exception {
        SimpleRequest request = InteropService.request(bytes);
        var stub = TestServiceGrpc.newFutureStub(server.channel(server.port()));
        List<ListenableFuture<SimpleResponse>> calls = new ArrayList<>();
        while (calls.size() < 100_000_000 / bytes) calls.add(stub.unaryCall(request));
        Futures.allAsList(calls).get(60, TimeUnit.SECONDS);
        // Half of the requests' 24 MiB and one more, and a window of 8 MiB before the client hears of the narrow ones.
        assertThat(peakBytes.get()).isLessThan(21 << 20);
    }
}
