package io.binnacle.rpc.netty;

import static io.binnacle.rpc.netty.TestServer.ECHO;
import static io.binnacle.rpc.netty.TestServer.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks connection-level behaviour against recordings: settings, pings and GOAWAY. */
class Http2WireTest {

    @AutoClose
    private final TestServer server = new TestServer();

    private String firstFrames(RpcConfig config) throws IOException {
        server.serve(config, ECHO);
        RawClient client = server.own(new RawClient(server.port()));
        client.bytes(RawClient.PREFACE.getBytes(StandardCharsets.US_ASCII));
        client.send(RawClient.SETTINGS, 0, 0);
        client.send(RawClient.PING, 0, 0, new byte[8]);
        RawClient.Frame settings = client.next(RawClient.SETTINGS);
        RawClient.Frame second = client.must();
        RawClient.Frame third = client.must();
        assertThat(second.type()).isEqualTo(RawClient.SETTINGS);
        assertThat(second.flags()).isEqualTo(RawClient.ACK);
        assertThat(third.type()).isEqualTo(RawClient.PING); // no frames in between
        return HexFormat.of().formatHex(settings.payload());
    }

    @Test
    void theFirstFramesAreSettingsWithTheFrameSizeAndTheAcknowledgement() throws IOException {
        assertThat(firstFrames(RpcConfig.defaults())).isEqualTo("000500004000");
        assertThat(firstFrames(RpcConfig.defaults().withMaxConcurrentStreams(0)))
                .isEqualTo("000500004000");
        assertThat(firstFrames(RpcConfig.defaults().withMaxConcurrentStreams(10)))
                .isEqualTo("00050000400000030000000a");
    }

    @Test
    void theFourthPingWithoutCallsIsAcknowledgedAndEndsTheConnection() throws IOException {
        RpcConfig config = RpcConfig.defaults()
                .withKeepAlive(
                        TimeUnit.MILLISECONDS.toNanos(10), TimeUnit.HOURS.toNanos(2), TimeUnit.SECONDS.toNanos(20));
        RawClient client = server.serve(config, ECHO).client();
        for (int ping = 0; ping < 6; ping++) client.send(RawClient.PING, 0, 0, new byte[8]);
        client.flush();

        int acknowledged = 0;
        RawClient.Frame frame = client.must();
        while (frame.type() == RawClient.PING) {
            acknowledged++;
            frame = client.must();
        }
        assertThat(frame.type()).isEqualTo(RawClient.GOAWAY);
        assertThat(HexFormat.of().formatHex(frame.payload()))
                .isEqualTo("000000000000000b"
                        + HexFormat.of().formatHex("too_many_pings".getBytes(StandardCharsets.US_ASCII)));
        assertThat(acknowledged).isEqualTo(4);
        RawClient.Frame last = client.next();
        while (last != null) last = client.next(); // then the connection closes
    }

    @Test
    void aSilentClientIsPingedAndThenClosedWithoutGoAway() throws IOException {
        RpcConfig config = RpcConfig.defaults()
                .withKeepAlive(0, TimeUnit.MILLISECONDS.toNanos(100), TimeUnit.MILLISECONDS.toNanos(100));
        RawClient client = server.serve(config, ECHO).client();
        RawClient.Frame ping = client.must();
        assertThat(ping.type()).isEqualTo(RawClient.PING);
        assertThat(ping.payload()).containsOnly(0);
        assertThat(client.next()).isNull();
    }

    @Test
    void gracefulShutdownLetsOpenCallsEndAndStopsAtTheDeadline() throws IOException {
        RawClient client = server.serve(ECHO, NEVER).client();
        client.begin(1, "/test.Test/Echo");
        client.begin(3, "/test.Test/Never");
        client.ping();

        CompletableFuture<Void> gone = server.running().shutdownGracefully(TimeUnit.SECONDS.toNanos(1));
        RawClient.Frame first = client.next(RawClient.GOAWAY);
        assertThat(HexFormat.of().formatHex(first.payload())).isEqualTo("7fffffff00000000");
        RawClient.Frame ping = client.next(RawClient.PING);
        client.send(RawClient.PING, RawClient.ACK, 0, ping.payload());
        RawClient.Frame second = client.next(RawClient.GOAWAY);
        assertThat(HexFormat.of().formatHex(second.payload())).isEqualTo("0000000300000000");

        client.complete(1, 3);
        assertThat(client.answer(3).headers()).containsEntry("grpc-status", "14");
        gone.join();
    }

    @Test
    void aDrainedConnectionStillReadsUntilItsClientHasHadTimeToClose() throws IOException {
        RawClient client = server.serve(ECHO).client();
        client.ping();
        CompletableFuture<Void> gone = server.running().shutdownGracefully(TimeUnit.MINUTES.toNanos(10));
        client.send(
                RawClient.PING, RawClient.ACK, 0, client.next(RawClient.PING).payload());
        client.next(RawClient.GOAWAY);

        client.send(RawClient.PING, 0, 0, new byte[8]);
        assertThat(client.next()).extracting(RawClient.Frame::type).isEqualTo(RawClient.PING);
        assertThat(client.next()).isNull();
        gone.join();
    }

    @Test
    void anythingButTheTwoProtocolsIsClosedWithoutAByte() throws IOException {
        server.serve(ECHO);

        for (String sent : new String[] {
            "hello world\r\n\r\n",
            "\u0016\u0003\u0001\u0000\u0005hello",
            "GET /x\r\n",
            "PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n"
        }) {
            try (RawClient client = new RawClient(server.port())) {
                client.bytes(sent.getBytes(StandardCharsets.ISO_8859_1));
                assertThat(client.next()).as(sent).isNull();
            }
        }
    }

    @Test
    void callsBeyondTheLimitAreRefused() throws IOException {
        RawClient client = server.serve(RpcConfig.defaults().withMaxConcurrentStreams(2), NEVER)
                .client();
        for (int stream = 1; stream <= 5; stream += 2) {
            client.begin(stream, "/test.Test/Never");
        }
        RawClient.Frame reset = client.next(RawClient.RST_STREAM);
        assertThat(reset.stream()).isEqualTo(5);
        assertThat(reset.payload()).containsExactly(0, 0, 0, 7);
    }

    @Test
    void aDeadlineEndsACallThatIsNotAnsweredAndACancelReachesTheService() throws Exception {
        CompletableFuture<Status> cancelled = new CompletableFuture<>();
        CompletableFuture<Status> late = new CompletableFuture<>();
        RpcMethod waits =
                new RpcMethod("test.Test", "Waits", CallKind.UNARY, call -> new io.binnacle.rpc.CallReceiver() {
                    @Override
                    public void message(io.binnacle.base.Bytes message) {}

                    @Override
                    public void cancelled(Status why) {
                        (call.deadlineNanos() == Long.MAX_VALUE ? cancelled : late).complete(why);
                    }
                });
        RawClient client = server.serve(waits).client();
        client.begin(1, "/test.Test/Waits", "grpc-timeout", "50m");
        client.send(RawClient.DATA, RawClient.END_STREAM, 1, RawClient.message(new byte[0]));
        client.begin(3, "/test.Test/Waits");
        client.flush();
        long before = System.nanoTime();
        assertThat(client.answer(1).headers())
                .containsEntry("grpc-status", "4")
                .containsEntry("grpc-message", "context deadline exceeded");
        assertThat(System.nanoTime() - before).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(30));
        assertThat(late.get(5, TimeUnit.SECONDS)).isEqualTo(GrpcCall.DEADLINE);

        client.cancel(3);
        client.flush();
        assertThat(cancelled.get(5, TimeUnit.SECONDS)).isEqualTo(GrpcCall.CANCELLED);
    }

    private static void sendWithTrailers(RawClient client, int stream, String path, String... more) throws IOException {
        client.begin(stream, path, more);
        client.send(RawClient.DATA, 0, stream, RawClient.message(new byte[3]));
        client.ask(stream, RawClient.block("x", "y"));
    }

    /** The client sends everything at once, before it can learn that the request was rejected. */
    @Test
    void trailersOfARefusedRequestHarmNobody() throws IOException {
        RawClient client = server.serve(ECHO).client();
        sendWithTrailers(client, 1, "/test.Test/Nope");
        sendWithTrailers(client, 3, "/test.Test/Echo", "grpc-encoding", "x");
        sendWithTrailers(client, 5, "/test.Test/Echo", "grpc-timeout", "0m");

        assertThat(client.answer(1).headers()).containsEntry("grpc-status", "12");
        assertThat(client.answer(3).headers()).containsEntry("grpc-status", "12");
        assertThat(client.answer(5).headers()).containsEntry("grpc-status", "4");

        client.expectEcho(7, 10);
        assertThat(server.failures).isEmpty();
    }

    @Test
    void blanksAroundAValueAreTaken() throws IOException {
        RawClient client = server.serve(ECHO).client();
        client.begin(1, "/test.Test/Echo", "token", " a\t", "hasleader", " ");
        client.complete(1, 10);
    }

    @Test
    void aRequestWithoutABodyIsAnswered() throws IOException {
        RawClient client = server.serve(ECHO).client();
        client.ask(1, RawClient.block(":method", "GET", ":scheme", "http", ":path", "/health"));
        client.ask(3, RawClient.grpcHeaders("/test.Test/Nope"));

        assertThat(client.answer(1).headers()).containsKey(":status");
        assertThat(client.answer(3).headers()).containsEntry("grpc-status", "12");
    }

    @Test
    void aPathWithoutItsFirstSlashIsNoMethod() throws IOException {
        RawClient client = server.serve(ECHO).client();
        client.ask(1, RawClient.grpcHeaders("test.Test/Echo"));
        assertThat(client.answer(1).headers())
                .containsEntry("grpc-status", "12")
                .containsEntry("grpc-message", "malformed method name: \"test.Test/Echo\"");
    }
}
