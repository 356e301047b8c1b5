package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.Intake;
import io.binnacle.rpc.RpcMethod;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large requests wait in their clients while an {@link Intake} is full, and nothing else does. */
class PacedRequestsTest {

    private static final String PACED = "/grpc.testing.TestService/UnaryCall";
    private static final int ROOM_BYTES = 1 << 20;
    private static final byte[] PREFIX_OF_A_MEBIBYTE = {0, 0, 0x10, 0, 0};

    private final Intake intake = new Intake(ROOM_BYTES);
    /** The lengths of the requests that the service has seen. */
    private final ConcurrentLinkedQueue<Integer> seen = new ConcurrentLinkedQueue<>();

    private final AtomicLong peakBytes = new AtomicLong();

    @AutoClose
    private final TestServer server = new TestServer();

    /** The service holds each request for a millisecond. */
    PacedRequestsTest() {
        var handler = TestServer.onMessage((call, message) -> {
            seen.add(message.length());
            peakBytes.accumulateAndGet(heldBytes(), Math::max);
            intake.hold(message.length());
            Runnable done = () -> {
                intake.release(message.length());
                call.reply(Bytes.EMPTY);
            };
            call.loop().schedule(done, TimeUnit.MILLISECONDS.toNanos(1));
        });
        server.serve(
                TestServer.ECHO,
                new RpcMethod("test.Test", "EachEchoed", CallKind.BIDI, call -> {
                    call.request(Integer.MAX_VALUE);
                    return TestServer.onMessage((same, message) -> same.send(Bytes.EMPTY))
                            .start(call);
                }),
                new RpcMethod("grpc.testing.TestService", "UnaryCall", CallKind.UNARY, handler, intake));
    }

    private long heldBytes() {
        return server.loops.buffers().heap().used();
    }

    private void fillWithModestRequests() {
        for (int held = 0; held < ROOM_BYTES; held += Call.LARGE_BYTES) intake.hold(Call.LARGE_BYTES);
    }

    /** The frames that the server has sent in response to everything so far. */
    private static List<RawClient.Frame> settle(RawClient client) throws IOException {
        client.call(Integer.MAX_VALUE, "/test.Test/Echo", 1);
        List<RawClient.Frame> frames = new ArrayList<>();
        for (var frame = client.must(); frame.stream() != Integer.MAX_VALUE; frame = client.must()) frames.add(frame);
        while (!client.must().ends()) {} // the rest of the echo
        return frames;
    }

    /** Three frames are a whole sample. */
    private static void beginMebibyte(RawClient client, int stream, int frames) throws IOException {
        client.begin(stream, PACED);
        client.send(RawClient.DATA, 0, stream, PREFIX_OF_A_MEBIBYTE);
        for (int sent = 0; sent < frames; sent++) client.send(RawClient.DATA, 0, stream, new byte[16_000]);
    }

    private static int awaitWindow(RawClient client, int stream) throws IOException {
        RawClient.Frame update = client.next(RawClient.WINDOW_UPDATE);
        while (update.stream() != stream) update = client.next(RawClient.WINDOW_UPDATE);
        return ByteBuffer.wrap(update.payload()).getInt();
    }

    @Test
    void aLargeRequestGetsNoWindowUntilThereIsRoomAndASmallOnePassesIt() throws IOException {
        intake.hold(ROOM_BYTES);
        RawClient client = server.client();
        beginMebibyte(client, 1, 3);
        client.call(3, PACED, 16_001);
        client.call(5, PACED, 2000);
        assertThat(settle(client)).noneMatch(frame -> frame.stream() == 1);
        assertThat(seen).containsExactly(2000);

        intake.release(ROOM_BYTES);
        assertThat(awaitWindow(client, 1)).isGreaterThanOrEqualTo(1 << 20);
    }

    @Test
    void aModestRequestPassesABacklogOfLargeOnesEvenOnTheirConnection() throws IOException {
        intake.hold(3 * ROOM_BYTES);
        RawClient client = server.client();
        beginMebibyte(client, 1, 3);
        client.call(3, PACED, 5000);

        assertThat(client.answer(3).trailers()).containsEntry("grpc-status", "0");
        assertThat(seen).containsExactly(5000);
    }

    @Test
    void aRequestThatMayBeCompressedIsNeverModest() throws IOException {
        intake.hold(ROOM_BYTES);
        RawClient client = server.client();
        client.begin(1, PACED, "grpc-encoding", "gzip");
        client.send(RawClient.DATA, RawClient.END_STREAM, 1, RawClient.message(new byte[5000]));
        client.expectEcho(3, 1);
        assertThat(seen).isEmpty();

        intake.release(ROOM_BYTES);
        assertThat(client.answer(1).trailers()).containsEntry("grpc-status", "0");
    }

    @Test
    void modestRequestsPassOnlyWhileTheyHoldLittle() throws IOException {
        intake.hold(3 * ROOM_BYTES);
        for (int held = 0; held < ROOM_BYTES / 8; held += 4096) intake.hold(4096);
        RawClient client = server.client();
        client.call(1, PACED, 5000);
        client.expectEcho(3, 1);
        assertThat(seen).isEmpty();

        intake.release(4096);
        assertThat(client.answer(1).trailers()).containsEntry("grpc-status", "0");
    }

    @Test
    void smallRequestsOfOneConnectionPassALargeOneOfAnotherButNotAll() throws IOException {
        fillWithModestRequests();
        RawClient large = server.client();
        RawClient busy = server.client();
        large.call(1, PACED, 10_000);
        settle(large);
        for (int stream = 1; stream < 30; stream += 2) busy.call(stream, PACED, 3000);
        settle(busy);

        intake.release(Call.LARGE_BYTES); // room for one at a time
        large.next(RawClient.DATA);
        assertThat(seen).startsWith(3000, 3000, 3000, 3000, 3000, 10_000);
    }

    @Test
    void requestsThatStopArrivingKeepNoOtherOutEvenOnTheirOwnConnection() throws IOException {
        RawClient client = server.client();
        beginMebibyte(client, 1, 1);
        client.ping();
        assertThat(intake.isOpen()).as("without a whole sample").isTrue();

        for (int stream = 3; stream < 11; stream += 2) beginMebibyte(client, stream, 3);
        client.call(11, PACED, 5000);
        assertThat(client.answer(11).trailers()).containsEntry("grpc-status", "0");
    }

    @Test
    void aRequestThatArrivesSlowlyTakesNoRoomOfTheQuickOnes() throws Exception {
        RawClient client = server.client();
        beginMebibyte(client, 1, 1);
        for (int sent = 0; sent < 2; sent++) {
            client.ping();
            Thread.sleep(100); // the client's pace, at which the request would take several seconds
            client.send(RawClient.DATA, 0, 1, new byte[16_000]);
        }

        awaitWindow(client, 1);
        assertThat(intake.isOpen()).isTrue();
    }

    @Test
    void aRequestThatIsCutShortWithinItsBeginningFails() throws IOException {
        RawClient client = server.client();
        beginMebibyte(client, 1, 1);
        client.send(RawClient.DATA, RawClient.END_STREAM, 1);
        assertThat(client.answer(1).headers()).containsEntry("grpc-message", "unexpected EOF");
    }

    @Test
    void aWaitingRequestThatFindsTheBuffersNearlyFullIsRefusedAfterTheWindowsAreNarrowed() throws IOException {
        BufferBudget budget = server.loops.buffers();
        BufferBudget.Account others = budget.new Account(0, false, System::nanoTime, () -> {});
        others.add(budget.heap().max() / 5 * 4);
        RawClient client = server.client();
        client.call(1, PACED, 10_000);
        assertThat(client.answer(1).trailers()).as("one that need not wait").containsEntry("grpc-status", "0");

        fillWithModestRequests();
        client.call(3, PACED, 10_000);
        client.next(RawClient.SETTINGS);
        assertThat(client.next(RawClient.RST_STREAM).payload()).containsExactly(0, 0, 0, 7);
    }

    @Test
    void cancelledRequestsLeaveNothingBehind() throws IOException {
        RawClient client = server.client();
        for (int stream = 1; stream < 60; stream += 2) beginMebibyte(client, stream, stream % 4);
        for (int stream = 1; stream < 60; stream += 2) client.cancel(stream);
        settle(client);
        assertThat(intake.isOpen()).isTrue();
        assertThat(heldBytes()).isLessThan(1000);
    }

    @Test
    void anOpenStreamWhoseWindowIsNarrowedBelowWhatItHasSentGetsMore() throws IOException {
        fillWithModestRequests();
        RawClient client = server.client();
        client.begin(1, "/test.Test/EachEchoed");
        client.send(RawClient.DATA, 0, 1, RawClient.message(new byte[10_000]));
        for (int stream = 3; stream < 40; stream += 2) client.call(stream, PACED, 3000);
        assertThat(client.next(RawClient.SETTINGS).payload()).containsExactly(0, 4, 0, 0, 8, 5);

        client.send(RawClient.SETTINGS, RawClient.ACK, 0);
        assertThat(awaitWindow(client, 1)).isEqualTo(10_005);
    }

    @ParameterizedTest
    @ValueSource(ints = {30_000, 100_000, 1_000_000})
    void aBurstOfAHundredMegabytesIsAnsweredAndMostlyStaysInTheClient(int bytes) throws Exception {

        SimpleRequest request = InteropService.request(bytes);
        var stub = TestServiceGrpc.newFutureStub(server.channel(server.port()));
        List<ListenableFuture<SimpleResponse>> calls = new ArrayList<>();
        while (calls.size() < 100_000_000 / bytes) calls.add(stub.unaryCall(request));
        Futures.allAsList(calls).get(60, TimeUnit.SECONDS);
        // What the client sends before it hears of the narrow windows is bounded by the connection's 16 MiB.
        assertThat(peakBytes.get()).isLessThan(30_000_000);
    }
}
