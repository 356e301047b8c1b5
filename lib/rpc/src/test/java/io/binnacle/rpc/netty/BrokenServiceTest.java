package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.TestServer.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RequestFailure;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An exception thrown by a service fails only the call it was thrown for. */
class BrokenServiceTest {

    @AutoClose
    private final TestServer server = new TestServer();

    /** The places where service code is invoked. */
    @SuppressWarnings("ImmutableEnumChecker") // the handlers have no state
    enum Place {
        START(call -> {
            throw new IllegalStateException("broken");
        }),
        MESSAGE(TestServer.onMessage((call, message) -> broken())),
        DEEP(TestServer.onMessage((call, message) -> deeper(0))),
        MEMORY(TestServer.onMessage((call, message) -> {
            throw new OutOfMemoryError("Cannot reserve direct buffer memory");
        })),
        HALF_CLOSE(call -> new Ends(call) {
            @Override
            public void halfClose() {
                throw new IllegalStateException("broken");
            }
        }),
        TASK(TestServer.onMessage((call, unused) -> call.loop().execute(BrokenServiceTest::broken))),
        TIMER(TestServer.onMessage((call, unused) -> {
            var ignored = call.loop().schedule(BrokenServiceTest::broken, 1000);
        })),
        ELSEWHERE(TestServer.onMessage(
                (call, unused) -> Thread.ofVirtual().start(call.loop().elsewhere(BrokenServiceTest::broken)))),
        BODY(TestServer.onMessage((call, unused) -> {
            call.send(10, new BrokenBody());
            call.finish(Status.OK);
        }));

        private final CallHandler handler;

        Place(CallHandler handler) {
            this.handler = handler;
        }

        private static int deeper(int depth) {
            return depth < 0 ? 0 : 1 + deeper(depth + 1);
        }
    }

    private static void broken() {
        throw new IllegalStateException("broken");
    }

    private static class Ends implements CallReceiver {
        Ends(Call call) {
            call.request(1);
        }

        @Override
        public void message(Bytes message) {}

        @Override
        public void cancelled(Status why) {}
    }

    private static final class BrokenBody implements MessageBody {
        @Override
        public Bytes next(int maxBytes) {
            throw new IllegalStateException("broken");
        }

        @Override
        public void close() {
            throw new IllegalStateException("broken too");
        }
    }

    /** Takes the failures that the server has reported. Any later one fails the test. */
    private List<RequestFailure> reported() {

        List<RequestFailure> failures =
                server.failures.stream().map(RequestFailure.class::cast).toList();
        server.failures.clear();
        return failures;
    }

    @ParameterizedTest
    @EnumSource
    void aCallWhoseServiceThrowsEndsWithInternalAndOthersAreAnswered(Place place) throws Exception {
        CallKind kind = place == Place.HALF_CLOSE ? CallKind.CLIENT_STREAM : CallKind.UNARY;
        RawClient client = server.serve(ECHO, new RpcMethod("test.Test", "Broken", kind, place.handler))
                .client();
        client.call(1, "/test.Test/Broken", 3);
        RawClient.Answer broken = client.answer(1);
        assertThat(broken.trailers().isEmpty() ? broken.headers() : broken.trailers())
                .containsEntry("grpc-status", "13");

        client.expectEcho(3, 3);
        assertThat(reported())
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure.path()).isEqualTo("/test.Test/Broken"));
    }

    @Test
    void aCancelledCallWhoseServiceThrowsThenHarmsNobody() throws Exception {
        CompletableFuture<Status> heard = new CompletableFuture<>();
        RpcMethod waits = new RpcMethod("test.Test", "Waits", CallKind.UNARY, unused -> new CallReceiver() {
            @Override
            public void message(Bytes message) {}

            @Override
            public void cancelled(Status why) {
                heard.complete(why);
                throw new IllegalStateException("broken");
            }
        });
        RawClient client = server.serve(ECHO, waits).client();
        client.call(1, "/test.Test/Waits", 3);
        client.cancel(1);
        client.expectEcho(3, 3);
        assertThat(heard.get(5, TimeUnit.SECONDS)).isEqualTo(GrpcCall.CANCELLED);
        assertThat(reported())
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure).hasRootCauseMessage("broken"));
    }

    @Test
    void aStreamWhoseServiceThrowsWhenThereIsRoomAgainEnds() throws Exception {
        RpcMethod flood = new RpcMethod("test.Test", "Flood", CallKind.SERVER_STREAM, call -> new CallReceiver() {
            @Override
            public void message(Bytes message) {
                while (call.writable()) call.send(Bytes.of(new byte[10_000]));
            }

            @Override
            public void writable() {
                throw new IllegalStateException("broken");
            }

            @Override
            public void cancelled(Status why) {}
        });
        RawClient client = server.serve(ECHO, flood).client();
        client.call(1, "/test.Test/Flood", 3);
        client.widen(0, 4 << 20);
        client.widen(1, 4 << 20);
        assertThat(client.answer(1).trailers()).containsEntry("grpc-status", "13");

        client.expectEcho(3, 3);
        assertThat(reported())
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure).hasRootCauseMessage("broken"));
    }

    @Test
    void aDeadlineThatThrowsStopsNoOther() {
        List<Throwable> thrown = new ArrayList<>();
        List<String> expired = new ArrayList<>();
        DeadlineWheel wheel = new DeadlineWheel(0, thrown::add);
        for (String name : new String[] {"first", "second", "third"}) {
            wheel.add(
                    new DeadlineWheel.Deadline() {
                        @Override
                        void expired() {
                            expired.add(name);
                            throw new IllegalStateException(name);
                        }
                    },
                    0,
                    1000);
        }

        wheel.advance(10 * DeadlineWheel.TICK_NANOS);

        assertThat(expired).containsExactlyInAnyOrder("first", "second", "third");
        assertThat(thrown).hasSize(3);
        assertThat(wheel.isEmpty()).isTrue();
    }
}
