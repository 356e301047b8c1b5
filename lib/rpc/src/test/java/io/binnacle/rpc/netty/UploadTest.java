package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.InteropService.request;
import static io.binnacle.rpc.netty.TestServer.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.TcpRelay;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.grpc.testing.integration.TestServiceGrpc;
import io.grpc.testing.integration.TestServiceGrpc.TestServiceBlockingStub;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Uploads over a high-latency link: flow control does not make clients wait for round trips, and partially received
 * data is accounted for.
 */
@Covers(seconds = 5, paths = "lib/rpc/src/main")
class UploadTest {

    private static final int ROUND_TRIP_MILLIS = 400; // large compared with delays on a busy machine
    private static final int ATTEMPTS = 3; // one undisturbed attempt shows what the windows allow
    private static final RpcMethod NEVER_READ = new RpcMethod(
            "test.Test", "NeverRead", CallKind.CLIENT_STREAM, TestServer.onMessage((call, message) -> {}));

    @AutoClose
    private final TestServer server = new TestServer();

    /** The best-case duration of the action, in round trips. */
    private static double roundTrips(Action action) throws Exception {
        long best = Long.MAX_VALUE;
        for (int attempt = 0;
                attempt < ATTEMPTS && best > TimeUnit.MILLISECONDS.toNanos(2 * ROUND_TRIP_MILLIS);
                attempt++) {
            long start = System.nanoTime();
            action.run();
            best = Math.min(best, System.nanoTime() - start);
        }
        return (double) best / TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MILLIS);
    }

    private interface Action {
        void run() throws Exception;
    }

    @LongTest
    @Test
    void aLongRequestTakesOneRoundTripOnceAnotherHasWidenedTheWindows() throws Exception {
        server.serve(InteropService.methods().toArray(RpcMethod[]::new));
        TcpRelay far = server.own(new TcpRelay(server.port()).withRoundTrip(Duration.ofMillis(ROUND_TRIP_MILLIS)));
        TestServiceBlockingStub stub = TestServiceGrpc.newBlockingStub(server.channel(far.port()));
        stub.unaryCall(request(1 << 20));
        assertThat(roundTrips(() -> stub.unaryCall(request(1 << 20)))).isLessThan(2);
    }

    @Test
    void oneConnectionCarriesManyRequestsAtOnce() throws Exception {
        RawClient client = server.serve(NEVER).client();
        client.call(1, "/test.Test/Never", 1);
        RawClient.Frame more = client.next(RawClient.WINDOW_UPDATE);
        assertThat(more.stream()).isZero();
        assertThat(ByteBuffer.wrap(more.payload()).getInt()).isGreaterThan(900_000);

        client.begin(3, "/test.Test/Never");
        client.send(RawClient.DATA, 0, 3, new byte[] {0, 0, 0x30, 0, 0});
        more = client.next(RawClient.WINDOW_UPDATE);
        assertThat(more.stream()).isZero();
        assertThat(ByteBuffer.wrap(more.payload()).getInt())
                .as("once it has shown the need")
                .isGreaterThanOrEqualTo(7 << 20);
    }

    @Test
    void whatNobodyReadsAndWhatIsNotWholeYetCountsAsHeld() throws Exception {
        RawClient client = server.serve(NEVER_READ, NEVER).client();
        byte[] piece = RawClient.message(new byte[10_000]);
        for (int stream = 1; stream < 80; stream += 2) {
            client.begin(stream, "/test.Test/NeverRead");
            for (int sent = 0; sent < 6; sent++) client.send(RawClient.DATA, 0, stream, piece);
        }
        client.ping();
        assertThat(server.heldBytes()).isEqualTo(40 * 6 * 10_005L);

        byte[] begun = {0, 0, 0x01, 0, 0, 1, 2, 3}; // start of a message of 64 KiB
        client.begin(81, "/test.Test/Never");
        client.send(RawClient.DATA, 0, 81, begun);
        client.ping();
        assertThat(server.heldBytes()).isEqualTo(40 * 6 * 10_005L + 64 * 1024);

        for (int stream = 1; stream <= 81; stream += 2) {
            client.cancel(stream);
        }
        client.ping();
        assertThat(server.heldBytes()).isZero();
    }
}
