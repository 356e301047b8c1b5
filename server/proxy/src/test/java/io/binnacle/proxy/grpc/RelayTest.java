package io.binnacle.proxy.grpc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Allowance;
import io.binnacle.base.Bytes;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.RecordingCall;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RelayTest {

    private static final int RESPONSE_BYTES = 1 << 20;

    private final Allowance budget = new Allowance(8 << 20);
    private final ArrivingResponses arriving = new ArrivingResponses(RESPONSE_BYTES, budget);

    @Test
    void aResponseKeepsItsRoomUntilALateLoopHasTakenIt() throws Exception {
        CompletableFuture<Loop> loop = new CompletableFuture<>();
        CompletableFuture<Thread> answering = new CompletableFuture<>();
        CompletableFuture<Boolean> loopGoesOn = new CompletableFuture<>();
        Relay relay = new Relay(budget, arriving, request -> true, (request, caller) -> {
            requireNonNull(caller.room()).tryTake(RESPONSE_BYTES);
            loop.join().execute(loopGoesOn::join);
            answering.complete(Thread.currentThread());
            return Bytes.of(new byte[RESPONSE_BYTES]);
        });
        CallHandler handler = call -> {
            loop.complete(call.loop());
            return relay.start(call);
        };
        try (TestServer server = new TestServer().serve(new RpcMethod("test.Relay", "Get", CallKind.UNARY, handler));
                Channel channel = new Channel(ProxyUnderTest.channel(List.of("127.0.0.1:" + server.port())))) {
            Call call = channel.start("/test.Relay/Get", Map.of(), System.nanoTime() + TimeUnit.SECONDS.toNanos(20));
            call.send(new byte[0], true);
            answering.get(20, TimeUnit.SECONDS).join();

            boolean hadRoomMeanwhile = hasRoom();
            loopGoesOn.complete(true);

            assertThat(hadRoomMeanwhile).isFalse();
            assertThat(call.take()).hasSize(RESPONSE_BYTES);
            assertThat(hasRoom()).isTrue();
        }
    }

    @Test
    void theResponseToAWriteWaitsInTheRoomThatReadsLeave() throws Exception {
        budget.take(budget.max() / 4 * 3);

        RecordingCall call = writeWhileTheBuffersAreFull(true);
        assertThat(call.ended()).isFalse();

        call.hasMemory(true);
        call.loop().pass(1000);
        assertThat(call.status).isEqualTo(Status.OK);
    }

    @Test
    void aWriteFailsForLackOfRoomOnlyIfItsOwnConnectionHoldsMuch() throws Exception {
        budget.take(Relay.writeBytesMax(budget));

        assertThat(writeWhileTheBuffersAreFull(true).status).isEqualTo(Refused.NO_ROOM);
        assertThat(writeWhileTheBuffersAreFull(false).status).isEqualTo(Status.OK);
    }

    private RecordingCall writeWhileTheBuffersAreFull(boolean connectionHoldsMuch) throws Exception {
        CompletableFuture<Thread> answering = new CompletableFuture<>();
        Relay relay = new Relay(budget, arriving, request -> false, (request, caller) -> {
            answering.complete(Thread.currentThread());
            return Bytes.of(new byte[100_000]);
        });
        RecordingCall call = new RecordingCall();
        call.hasMemory(false);
        call.loop().hasBacklog = connectionHoldsMuch;
        relay.start(call).message(Bytes.utf8("a write"));
        answering.get(20, TimeUnit.SECONDS).join();
        return call;
    }

    private boolean hasRoom() {
        try (ArrivingResponses.Claim claim = arriving.new Claim()) {
            return claim.tryTake(RESPONSE_BYTES);
        }
    }
}
