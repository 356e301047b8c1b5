package io.binnacle.proxy.grpc;

import static io.binnacle.proxy.grpc.ProxyUnderTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.client.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Unary calls wait for a member's budget, and give it all back. */
@Timeout(60)
@Tag("slow")
class RelayTest {

    private static final HeapShares HEAP = new HeapShares(1 << 20);
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final String RANGE = "/etcdserverpb.KV/Range";
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final Bytes LARGE = Bytes.of(new byte[1 << 20]);

    private final TestServer members = new TestServer();
    private final AtomicInteger answered = new AtomicInteger();
    private final Queue<io.binnacle.rpc.Call> unanswered = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        members.close();
    }

    /** Starts a member, and returns its endpoint. */
    private String member(Consumer<io.binnacle.rpc.Call> answer) {
        CallHandler handler = TestServer.onMessage((call, message) -> answer.accept(call));
        members.serve(
                new RpcMethod("etcdserverpb.KV", "Put", CallKind.UNARY, handler),
                new RpcMethod("etcdserverpb.KV", "Range", CallKind.UNARY, handler));
        return "127.0.0.1:" + members.port();
    }

    private String answering(Bytes response) {
        return member(call -> {
            answered.incrementAndGet();
            call.reply(response);
        });
    }

    private static List<Call> burst(ProxyUnderTest proxy, int count, String path, byte[] request) throws Exception {
        List<Call> calls = new ArrayList<>();
        for (int at = 0; at < count; at++) {
            calls.add(proxy.client().start(path, Map.of(), Call.FOREVER));
            calls.getLast().send(request, true);
        }
        return calls;
    }

    private static byte[] put(int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build()
                .toByteArray();
    }

    @Test
    void aMemberThatHangsTakesWhatFitsItsBudgetAndAllElseGoesToTheOthers() throws Exception {
        try (ProxyUnderTest proxy =
                new ProxyUnderTest(HEAP, List.of(member(unanswered::add), answering(Bytes.EMPTY)))) {
            List<Call> calls = new ArrayList<>(burst(proxy, 200, PUT, put(100_000)));
            await(() -> answered.get() + unanswered.size() == 200);

            assertThat(unanswered.size() * 100_000L).isPositive().isLessThan(HEAP.relayBytes(2));
            calls.forEach(Call::cancel);
            await(() -> proxy.upstream().usedBytes() == 0);
        }
    }

    @Test
    void eachWriteOfABurstIsMadeOnceAndAnsweredAlthoughFewAnswersFit() throws Exception {
        try (ProxyUnderTest proxy = new ProxyUnderTest(HEAP, List.of(answering(LARGE)))) {
            for (Call each : burst(proxy, 60, PUT, put(0)))
                assertThat(each.take()).hasSize(LARGE.length());

            assertThat(answered).hasValue(60);
            await(() -> proxy.upstream().usedBytes() == 0);
        }
    }

    @Test
    void aReadThatFindsNoRoomLeavesTheMemberAndIsRepeatedOnceItHasSome() throws Exception {
        Bytes filling = Bytes.of(new byte[(int) HEAP.relayBytes(1)]);
        String member = member(call -> {
            int turn = answered.incrementAndGet();
            call.send(turn == 1 ? filling : LARGE);
            if (turn == 2) {
                unanswered.add(call); // stays open, to show when it is cancelled
            } else {
                call.finish(Status.OK);
            }
        });
        Bytes get = Upstream.encoded(RangeRequest.newBuilder().setKey(KEY));
        try (ProxyUnderTest proxy = new ProxyUnderTest(HEAP, List.of(member))) {
            Admission other = new Admission(() -> null, 0, () -> {});
            var unused = proxy.upstream().ask(RANGE, true, get, new CallContext(Map.of(), Call.FOREVER, other));
            Call read = burst(proxy, 1, RANGE, get.toByteArray()).getFirst();

            await(() -> !unanswered.isEmpty() && hasEnded(unanswered.element()));
            assertThat(answered).hasValue(2);
            other.close();

            assertThat(read.take()).hasSize(LARGE.length());
            assertThat(answered).hasValue(3);
            await(() -> proxy.upstream().usedBytes() == 0);
        }
    }

    private static boolean hasEnded(io.binnacle.rpc.Call call) {
        return CompletableFuture.supplyAsync(call::ended, call.loop()::execute).join();
    }
}
