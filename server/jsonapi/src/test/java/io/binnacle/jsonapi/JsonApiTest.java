package io.binnacle.jsonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how calls start, stream and end between HTTP and stub services. */
class JsonApiTest {

    private final List<Service> calls = new ArrayList<>();

    /** One call as its service sees it. */
    static final class Service implements CallReceiver {
        final Call call;
        final List<Bytes> messages = new ArrayList<>();
        boolean halfClosed;

        @Nullable
        Status cancelled;

        Service(Call call) {
            this.call = call;
        }

        @Override
        public void message(Bytes message) {
            messages.add(message);
        }

        @Override
        public void halfClose() {
            halfClosed = true;
        }

        @Override
        public void cancelled(Status why) {
            cancelled = why;
        }
    }

    private CallReceiver start(Call call) {
        calls.add(new Service(call));
        return calls.getLast();
    }

    private JsonApi gateway(long callsMax) {
        return new JsonApi(JsonMethods.of(this::start), RpcObserver.NONE, 1, 1000, callsMax);
    }

    private FakeExchange post(JsonApi gateway, String path, String body, String... headers) {
        FakeExchange exchange = new FakeExchange("POST", path, metadata(headers), Bytes.utf8(body));
        gateway.handle(exchange, path);
        return exchange;
    }

    private static Metadata metadata(String... lines) {
        return Metadata.of(
                Stream.of(lines).flatMap(line -> Stream.of(line.split(": ", 2))).toArray(String[]::new));
    }

    @Test
    void metadataComesFromTheHeadersThatAreMeantForIt() {
        post(
                gateway(0),
                "/v3/kv/range",
                "{}",
                "Authorization: Bearer t",
                "Grpc-Metadata-HasLeader: true",
                "Cookie: a=b",
                "Grpc-Metadata-Odd: \u00ff");

        assertThat(calls.getFirst().call.headers())
                .isEqualTo(Metadata.of("authorization", "Bearer t", "hasleader", "true"));
        assertThat(calls.getFirst().call.peerCertificates()).isEmpty();
    }

    @Test
    void aRefusalIsAnErrorWithTheStatusOfItsCode() {
        FakeExchange exchange = post(gateway(0), "/v3/kv/range", "{}");
        calls.getFirst().call.finish(new Status(Code.UNAUTHENTICATED, "who \"are\" you"));

        assertThat(exchange.status).isEqualTo(401);
        assertThat(exchange.answered.get("www-authenticate")).isEqualTo("who \"are\" you");
        assertThat(exchange.body.toUtf8()).isEqualTo("{\"code\":16,\"message\":\"who \\\"are\\\" you\"}");
    }

    @Test
    void aMessageOverTheLimitIsRefusedWithItsLength() {
        FakeExchange exchange = post(
                gateway(0), "/v3/kv/put", "{\"key\":\"" + Base64.getEncoder().encodeToString(new byte[1000]) + "\"}");

        assertThat(exchange.status).isEqualTo(429);
        assertThat(exchange.body.toUtf8())
                .isEqualTo("{\"code\":8,\"message\":\"grpc: received message larger than max (1003 vs. 1000)\"}");
        assertThat(post(gateway(0), "/v3/kv/put", "{\"a\":\"" + "x".repeat(5_000) + "\"}").status)
                .isEqualTo(429);
    }

    @Test
    void aStreamTakesRequestsAsTheyAreAskedForAndAnswersALineEach() throws Exception {
        FakeExchange exchange =
                post(gateway(0), "/v3/lease/keepalive", "{\"ID\":\"1\"} {\"ID\":\"2\"}\n{\"ID\":\"3\"}");
        Service service = calls.getFirst();
        assertThat(service.messages).isEmpty();

        service.call.request(2);
        assertThat(service.messages).hasSize(2);
        assertThat(LeaseKeepAliveRequest.parseFrom(service.messages.getLast().toByteArray())
                        .getID())
                .isEqualTo(2);
        for (long id : new long[] {1, 2}) {
            service.call.send(Bytes.of(LeaseKeepAliveResponse.newBuilder()
                    .setID(id)
                    .setTTL(9)
                    .build()
                    .toByteArray()));
        }
        assertThat(exchange.body.toUtf8())
                .isEqualTo("{\"result\":{\"ID\":\"1\",\"TTL\":\"9\"}}\n{\"result\":{\"ID\":\"2\",\"TTL\":\"9\"}}\n");

        assertThat(service.halfClosed).isFalse();
        service.call.request(2);
        assertThat(service.messages).hasSize(3);
        assertThat(service.halfClosed).isTrue();
        service.call.finish(new Status(Code.UNAVAILABLE, "gone <>"));
        assertThat(exchange.status).isEqualTo(200);
        assertThat(exchange.body.toUtf8()).endsWith("{\"error\":{\"code\":14,\"message\":\"gone \\u003c\\u003e\"}}\n");
    }

    @Test
    void aLargeBodyWaitsForMemoryAndASmallOneOfUnknownLengthDoesNot() {
        JsonApi gateway = new JsonApi(JsonMethods.of(this::start), RpcObserver.NONE, 1, 10_000, 0);
        String large = "{\"key\":\"YWJj\"}" + " ".repeat(4986);
        List<Runnable> grants = new ArrayList<>();
        BiFunction<String, Metadata, FakeExchange> put = (body, headers) -> {
            FakeExchange exchange = new FakeExchange("POST", "/v3/kv/put", headers, Bytes.utf8(body));
            exchange.reserving = grants;
            gateway.handle(exchange, exchange.path());
            return exchange;
        };
        FakeExchange gone = put.apply(large, Metadata.of("Content-Length", "5000"));
        FakeExchange declared = put.apply(large, Metadata.of("Content-Length", "5000"));
        FakeExchange chunked = put.apply(large, Metadata.EMPTY);
        var unused = put.apply("{}", Metadata.EMPTY);
        gone.leave();
        assertThat(calls).hasSize(1);
        assertThat(List.of(gone, declared, chunked))
                .extracting(each -> each.reservedBytes)
                .containsExactly(0, 5000, 10_000);
        assertThat(declared.paused).isTrue();

        grants.forEach(Runnable::run);
        assertThat(calls).hasSize(3);
        assertThat(declared.paused).isFalse();
        assertThat(declared.heldBytes).isZero();
        assertThat(declared.reservedBytes).as("the message").isEqualTo(5);
        calls.get(1).call.reply(Bytes.EMPTY);
        assertThat(declared.reservedBytes).isZero();
    }

    @Test
    void brokenJsonEndsTheClientsSideOfAStreamInSilence() {
        FakeExchange exchange = post(gateway(0), "/v3/lease/keepalive", "{\"ID\":\"1\"}{\"ID\":x}{\"ID\":\"3\"}");
        calls.getFirst().call.request(10);

        assertThat(calls.getFirst().messages).hasSize(1);
        assertThat(calls.getFirst().halfClosed).isTrue();
        calls.getFirst().call.finish(Status.OK);
        assertThat(exchange.status).isEqualTo(200);
        assertThat(exchange.answered).isEqualTo(Metadata.EMPTY);
        assertThat(exchange.body).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void aWebSocketThatIsAbortedTellsItsHandler() {
        Metadata handshake = Metadata.of("Sec-WebSocket-Version", "13", "Sec-WebSocket-Key", "a2V5");
        FakeExchange outer = new FakeExchange("GET", "/v3/watch", handshake);
        outer.mayAbort = true;
        List<String> told = new ArrayList<>();
        WebSocketExchange.accept(outer, 1000, inner -> {
            inner.onClosed(() -> told.add("gone"));
            inner.abort();
        });
        assertThat(told).containsExactly("gone");
    }

    @Test
    void aClientThatLeavesCancelsItsCall() {
        FakeExchange exchange = post(gateway(0), "/v3/lock/lock", "{}");
        exchange.leave();

        assertThat(calls.getFirst().cancelled).isEqualTo(new Status(Code.CANCELLED, "context canceled"));
        assertThat(calls.getFirst().call.ended()).isTrue();
    }

    @Test
    void aLongAnswerIsPulledPieceByPieceAndItsBodyIsClosed() {
        byte[] value = new byte[300_000];
        Bytes answer = Bytes.of(RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(value)))
                .setCount(1)
                .build()
                .toByteArray());
        boolean[] closed = new boolean[1];
        FakeExchange exchange = post(gateway(0), "/v3/kv/range", "{}");
        calls.getFirst().call.send(answer.length(), new MessageBody() {
            private int at;

            @Override
            public Bytes next(int maxBytes) {
                int from = at;
                at = Math.min(answer.length(), from + Math.min(maxBytes, 1_001));
                return answer.slice(from, at);
            }

            @Override
            public void close() {
                closed[0] = true;
            }
        });
        calls.getFirst().call.finish(Status.OK);

        assertThat(closed[0]).isTrue();
        assertThat(exchange.ended()).isTrue();
        assertThat(exchange.body.toUtf8())
                .isEqualTo("{\"kvs\":[{\"value\":\"" + Base64.getEncoder().encodeToString(value)
                        + "\"}],\"count\":\"1\"}");
    }

    @Test
    void callsBeyondTheLimitWaitForOneToEnd() {
        JsonApi gateway = gateway(1);
        post(gateway, "/v3/watch", "{}");
        FakeExchange waiting = post(gateway, "/v3/kv/range", "{}");
        FakeExchange leaving = post(gateway, "/v3/kv/range", "{}");
        leaving.leave();
        FakeExchange last = post(gateway, "/v3/kv/range", "{}");
        assertThat(calls).hasSize(1);

        calls.getFirst().call.finish(Status.OK);
        assertThat(calls).hasSize(2);
        calls.getLast().call.reply(Bytes.EMPTY);
        assertThat(waiting.body.toUtf8()).isEqualTo("{}");
        assertThat(calls).hasSize(3);
        calls.getLast().call.reply(Bytes.EMPTY);
        assertThat(last.status).isEqualTo(200);
    }

    @Test
    void aWebSocketCarriesAValueAMessageBothWays() {
        FakeExchange exchange = upgradeRequest();
        gateway(0).handle(exchange, "/v3/watch");
        HttpBody socket = Check.present(exchange.upgraded);
        assertThat(exchange.answered.get("Sec-WebSocket-Accept")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        assertThat(exchange.answered.get("Sec-WebSocket-Protocol")).isEqualTo("Bearer");
        Service service = calls.getFirst();
        assertThat(service.call.headers()).isEqualTo(Metadata.of("authorization", "Bearer tok"));
        service.call.request(9);

        socket.chunk(frame(0x01, "{\"progress_"));
        socket.chunk(frame(0x89, "hi"));
        socket.chunk(frame(0x80, "request\":{}}"));
        assertThat(service.messages).hasSize(1);
        service.call.send(Bytes.EMPTY);
        assertThat(exchange.body).isEqualTo(Bytes.of(new byte[] {
            (byte) 0x8a, 2, 'h', 'i', (byte) 0x81, 13, '{', '"', 'r', 'e', 's', 'u', 'l', 't', '"', ':', '{', '}', '}'
        }));

        socket.chunk(frame(0x88, "\u0003\u00e8"));
        assertThat(service.cancelled).isNotNull();
        assertThat(exchange.ended()).isTrue();
        assertThat(exchange.body.slice(exchange.body.length() - 4, exchange.body.length()))
                .isEqualTo(Bytes.of(new byte[] {(byte) 0x88, 2, 3, (byte) 0xe8}));
    }

    @Test
    void unfinishedWebSocketInputCountsAgainstTheConnectionUntilItCloses() {
        FakeExchange exchange = upgradeRequest();
        gateway(0).handle(exchange, "/v3/watch");
        HttpBody socket = Check.present(exchange.upgraded);

        socket.chunk(frame(0x01, "{\"progress_"));
        assertThat(exchange.heldBytes).isEqualTo(11);
        socket.chunk(frame(0x80, "requ"));
        assertThat(exchange.heldBytes).as("an unfinished JSON value").isGreaterThanOrEqualTo(15);
        socket.chunk(frame(0x01, "est"));
        exchange.leave();

        assertThat(exchange.heldBytes).isZero();
    }

    @Test
    void aFragmentOfTheLargestPossibleLengthClosesTheWebSocket() {
        FakeExchange exchange = upgradeRequest();
        gateway(0).handle(exchange, "/v3/watch");
        HttpBody socket = Check.present(exchange.upgraded);

        socket.chunk(frame(0x01, "{"));
        socket.chunk(Bytes.of(ByteBuffer.allocate(14)
                .putShort((short) 0x00ff)
                .putLong(Long.MAX_VALUE)
                .array()));

        assertThat(exchange.body).as("status 1009").isEqualTo(Bytes.of(new byte[] {(byte) 0x88, 2, 3, (byte) 0xf1}));
    }

    static FakeExchange upgradeRequest() {
        return new FakeExchange(
                "GET",
                "/v3/watch",
                metadata(
                        "Connection: keep-alive, Upgrade",
                        "Upgrade: websocket",
                        "Sec-WebSocket-Version: 13",
                        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                        "Sec-WebSocket-Protocol: Bearer, tok"));
    }

    /** Builds a masked client frame. */
    static Bytes frame(int head, String payload) {
        byte[] mask = {1, 2, 3, 4};
        byte[] frame = new byte[6 + payload.length()];
        frame[0] = (byte) head;
        frame[1] = (byte) (0x80 | payload.length());
        System.arraycopy(mask, 0, frame, 2, 4);
        for (int at = 0; at < payload.length(); at++) frame[6 + at] = (byte) (payload.charAt(at) ^ mask[at % 4]);
        return Bytes.of(frame);
    }
}
