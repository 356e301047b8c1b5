package io.binnacle.jsonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A large message of a stream is written as the client reads it, and is still one chunk or one frame. */
class LargeLineTest {

    private static final byte[] VALUE = new byte[500_000];
    private static final Bytes LARGE = Bytes.of(WatchResponse.newBuilder()
            .setCancelReason("<\n\u00e4")
            .addEvents(Event.newBuilder().setKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(VALUE))))
            .build()
            .toByteArray());
    private static final String JSON =
            "{\"result\":{\"cancel_reason\":\"\\u003c\\n\u00e4\",\"events\":[{\"kv\":{\"value\":\""
                    + Base64.getEncoder().encodeToString(VALUE) + "\"}}]}}";
    private static final String LINE = JSON + "\n";
    private static final long LINE_BYTES = Bytes.utf8(LINE).length();
    private static final String SMALL_LINE = "{\"result\":{}}\n";
    private static final Status GONE = new Status(Code.UNAVAILABLE, "gone");
    private static final String GONE_LINE = "{\"error\":{\"code\":14,\"message\":\"gone\"}}\n";

    private final ManualLoop loop = new ManualLoop();
    private FakeExchange client = new FakeExchange("POST", "/v3/watch", Metadata.EMPTY);
    private int openBodies;
    private long bytesRead;
    private long readableBytes = Long.MAX_VALUE;

    /** The large message as a store gives it. */
    private final class Stored implements MessageBody {
        private Bytes rest = LARGE;

        Stored() {
            openBodies++;
        }

        @Override
        public Bytes next(int maxBytes) {
            if (bytesRead > readableBytes) throw new IllegalStateException("compacted");
            Bytes piece = rest.slice(0, Math.min(maxBytes, Math.min(rest.length(), 10_001)));
            rest = rest.slice(piece.length(), rest.length());
            bytesRead += piece.length();
            return piece;
        }

        @Override
        public MessageBody duplicate() {
            return new Stored();
        }

        @Override
        public int heldBytes() {
            return 100;
        }

        @Override
        public void close() {
            openBodies--;
        }
    }

    private Call watch() {
        List<Call> calls = new ArrayList<>();
        var methods = JsonMethods.of(call -> {
            calls.add(call);
            return new JsonApiTest.Service(call);
        });
        client.loop = loop;
        new JsonApi(methods, RpcObserver.NONE, 1, 1000, 0).handle(client, "/v3/watch");
        return calls.getFirst();
    }

    private void assertReceived(String... chunks) {
        assertThat(client.body.toUtf8()).isEqualTo(String.join("", chunks));
        assertThat(client.chunks)
                .isEqualTo(List.of(chunks).stream()
                        .map(chunk -> (long) Bytes.utf8(chunk).length())
                        .toList());
        assertNothingIsHeld();
    }

    private void assertNothingIsHeld() {
        assertThat(client.heldBytes).isZero();
        assertThat(openBodies).isZero();
    }

    @Test
    void aMessageInMemoryIsConvertedAsItIsRead() {
        Call call = watch();
        client.readUpTo(1);

        call.send(LARGE);
        assertThat(client.body.length()).isBetween(1, 70_000);
        assertThat(client.heldBytes).isGreaterThan(VALUE.length);
        assertThat(call.writable()).isFalse();

        client.readUpTo(LINE_BYTES + 1);
        assertReceived(LINE);
        assertThat(call.writable()).isTrue();
    }

    @Test
    void aMessageStaysOneChunkWhateverFollows() {
        Call call = watch();
        client.readUpTo(1);

        call.send(LARGE);
        call.send(Bytes.EMPTY);
        call.send(LARGE);
        call.send(LARGE.length(), new Stored());
        call.finish(GONE);
        client.readUpTo(Long.MAX_VALUE);

        assertReceived(LINE, SMALL_LINE, LINE, LINE, GONE_LINE);
        assertThat(client.ended()).isTrue();
    }

    @Test
    void aStoredMessageIsMeasuredInTurnsAndThenReadAgainAsTheClientReads() {
        Call call = watch();
        client.readUpTo(1);
        loop.hasBacklog = true;

        call.send(LARGE.length(), new Stored());
        assertThat(bytesRead).isEqualTo(10_001);
        assertThat(client.heldBytes).isEqualTo(200);
        assertThat(call.writable()).isFalse();
        while (loop.pending() > 0) loop.turn();
        assertThat(client.chunks).containsExactly(LINE_BYTES);
        assertThat(bytesRead).isEqualTo(LARGE.length() + 10_001);

        client.readUpTo(Long.MAX_VALUE);
        loop.turn();
        assertReceived(LINE);
    }

    @Test
    void aDeadlineInTheMiddleOfAMessageIsReportedAfterIt() {
        client = new FakeExchange("POST", "/v3/watch", Metadata.of("Grpc-Timeout", "1S"));
        Call call = watch();
        client.readUpTo(1);
        call.send(LARGE.length(), new Stored());

        loop.pass(1000);
        assertThat(call.ended()).isTrue();
        client.readUpTo(Long.MAX_VALUE);

        assertReceived(LINE, "{\"error\":{\"code\":4,\"message\":\"context deadline exceeded\"}}\n");
    }

    @Test
    void aClientThatLeavesDuringTheMeasuringFreesBothBodies() {
        loop.hasBacklog = true;
        watch().send(LARGE.length(), new Stored());
        assertThat(openBodies).isEqualTo(2);

        client.leave();
        assertNothingIsHeld();
    }

    @Test
    void aStoreThatFailsInEitherPassBreaksTheConnectionOff() {
        for (long bytes : new long[] {100_000, LARGE.length() + 100_000}) {
            client = new FakeExchange("POST", "/v3/watch", Metadata.EMPTY);
            client.mayAbort = true;
            bytesRead = 0;
            readableBytes = bytes;
            Call call = watch();
            call.send(LARGE.length(), new Stored());

            assertThat(call.ended()).isTrue();
            assertThat(client.body.toUtf8()).doesNotContain("\n");
            assertNothingIsHeld();
        }
    }

    @Test
    void aWebSocketGetsOneFrameAndThenTheAnswerToItsLatestPing() {
        client = JsonApiTest.upgradeRequest();
        Call call = watch();
        client.readUpTo(100);
        call.send(LARGE.length(), new Stored());
        assertThat(client.body.length()).isBetween(100, 70_000);

        Check.present(client.upgraded).chunk(JsonApiTest.frame(0x89, "a"));
        Check.present(client.upgraded).chunk(JsonApiTest.frame(0x89, "b"));
        client.readUpTo(Long.MAX_VALUE);

        assertThat(client.body.toByteArray())
                .isEqualTo(largeFrame(3).put(new byte[] {(byte) 0x8a, 1, 'b'}).array());
        assertNothingIsHeld();
    }

    @Test
    void aWebSocketThatClosesInTheMiddleOfAFrameGetsNothingElseInIt() {
        client = JsonApiTest.upgradeRequest();
        Call call = watch();
        client.readUpTo(100);
        call.send(LARGE);

        Check.present(client.upgraded).chunk(JsonApiTest.frame(0x88, ""));

        assertThat(client.ended()).isTrue();
        assertThat(largeFrame(0).array()).startsWith(client.body.toByteArray());
        assertNothingIsHeld();
    }

    private static ByteBuffer largeFrame(int spareBytes) {
        byte[] text = Bytes.utf8(JSON).toByteArray();
        return ByteBuffer.allocate(10 + text.length + spareBytes)
                .putShort((short) 0x817f)
                .putLong(text.length)
                .put(text);
    }
}
