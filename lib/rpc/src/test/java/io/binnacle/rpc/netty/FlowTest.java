package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Flow control in both directions: the data buffered for a slow peer is bounded. */
@Covers(seconds = 10, paths = "lib/rpc/src/main")
class FlowTest {

    @AutoClose
    private final TestServer server = new TestServer();

    @Test
    void aClientThatStopsReadingAStreamStopsItsProduction() throws Exception {
        AtomicLong produced = new AtomicLong();
        CountDownLatch stopped = new CountDownLatch(1);
        AtomicInteger resumed = new AtomicInteger();
        RpcMethod flood = new RpcMethod("test.Test", "Flood", CallKind.SERVER_STREAM, call -> new CallReceiver() {
            private final Bytes chunk = Bytes.of(new byte[10_000]);

            private void produce() {
                while (call.writable() && !call.ended()) {
                    call.send(chunk);
                    produced.addAndGet(chunk.length());
                }
                stopped.countDown();
            }

            @Override
            public void message(Bytes message) {
                produce();
            }

            @Override
            public void cancelled(Status why) {}

            @Override
            public void writable() {
                resumed.incrementAndGet();
                produce();
            }
        });
        RawClient client = server.serve(flood).client();
        client.call(1, "/test.Test/Flood", 0);
        client.flush();
        assertThat(stopped.await(5, TimeUnit.SECONDS)).isTrue();
        // Only the 65,535-byte window and the call's queue are filled, however long we wait.
        int got = 0;
        while (got < 65_535) {
            RawClient.Frame frame = client.next(RawClient.DATA);
            got += frame.payload().length;
        }
        long held = produced.get();
        assertThat(held).isLessThan(256 * 1024 + 65_535 + 20_000L);

        client.widen(0, 1 << 20);
        client.widen(1, 1 << 20);
        while (got < 65_535 + (1 << 20)) got += client.next(RawClient.DATA).payload().length;
        assertThat(resumed.get()).isPositive();
        assertThat(produced.get()).isLessThan(held + (1 << 20) + 256 * 1024 + 20_000L);
    }

    @Test
    void aDeadlineInTheMiddleOfAMessageResetsTheStream() throws Exception {
        MessageBody endless = new MessageBody() {
            @Override
            public Bytes next(int maxBytes) {
                LockSupport.parkNanos(1_000_000); // slower than the client, so that nothing is held back
                return Bytes.of(new byte[maxBytes]);
            }

            @Override
            public void close() {}
        };
        RpcMethod big = TestServer.unary("Big", (call, unused) -> call.send(1 << 29, endless));
        RawClient client = server.serve(big).client();
        client.begin(1, "/test.Test/Big", "grpc-timeout", "1S");
        client.widen(0, 1 << 29);
        client.widen(1, 1 << 29);
        client.send(RawClient.DATA, RawClient.END_STREAM, 1, RawClient.message(new byte[0]));
        RawClient.Frame frame = client.next(RawClient.DATA);
        while (frame.stream() == 0 || frame.type() == RawClient.DATA) frame = client.must();

        // After trailers, Go's client would report an internal error, "unexpected EOF".
        assertThat(frame.type()).isEqualTo(RawClient.RST_STREAM);
        assertThat(frame.payload()).containsExactly(0, 0, 0, 8);
    }

    @Test
    void aPingPerReadOfALongAnswerIsNoOffence() throws Exception {
        RpcMethod big = TestServer.unary("Big", (call, unused) -> call.reply(Bytes.of(new byte[400_000])));
        RawClient client = server.serve(big).client();
        client.call(1, "/test.Test/Big", 0);
        client.flush();
        int got = 0;
        while (got < 65_535) got += client.next(RawClient.DATA).payload().length;
        for (int read = 0; read < 10; read++) { // all of it was queued before the first ping
            client.widen(0, 10_000);
            client.widen(1, 10_000);
            assertThat(client.next(RawClient.DATA).payload()).hasSize(10_000);
            client.send(RawClient.PING, 0, 0, new byte[8]);
            assertThat(client.must().type()).isEqualTo(RawClient.PING);
        }
    }

    /** Counts the bytes pulled. Each byte's value is derived from its offset. */
    private static final class Pulled implements MessageBody {
        final AtomicLong bytes = new AtomicLong();
        final CountDownLatch closed = new CountDownLatch(1);
        private final Bytes piece = Bytes.of(new byte[64 * 1024]);

        @Override
        public Bytes next(int bytesMax) {
            int length = Math.min(bytesMax, piece.length());
            bytes.addAndGet(length);
            return piece.slice(0, length);
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }

    @LongTest
    @Test
    void aLongMessageIsPulledOnlyAsFastAsTheClientReads() throws Exception {
        long length = 200L << 20;
        Pulled pulled = new Pulled();
        RpcMethod big = TestServer.unary("Big", (call, unused) -> {
            call.send(length, pulled);
            call.finish(Status.OK);
        });
        RawClient client = server.serve(big).client();
        client.widen(0, 0x3fff0000);
        client.call(1, "/test.Test/Big", 0);
        client.flush();

        long got = 0;
        long ahead = 0;
        RawClient.Frame frame = client.must();
        while (!(frame.type() == RawClient.HEADERS && frame.ends())) {
            if (frame.type() == RawClient.DATA) {
                got += frame.payload().length;
                ahead = Math.max(ahead, pulled.bytes.get() - got);
                client.widen(1, frame.payload().length);
                client.flush();
            }
            frame = client.must();
        }
        assertThat(client.headers(frame)).containsEntry("grpc-status", "0");
        assertThat(got).isEqualTo(length + 5);
        // Call's queue, socket queue, and the kernel's buffers between us.
        assertThat(ahead).isLessThan(16L << 20);
        assertThat(pulled.closed.await(1, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aBodyIsClosedWhenItsClientLeaves() throws Exception {
        Pulled pulled = new Pulled();
        RpcMethod big = TestServer.unary("Big", (call, unused) -> call.send(1L << 30, pulled));
        server.serve(big);

        try (RawClient client = RawClient.open(server.port())) {
            client.call(1, "/test.Test/Big", 0);
            client.next(RawClient.DATA);
        }
        assertThat(pulled.closed.await(5, TimeUnit.SECONDS)).isTrue();
        assertThat(pulled.bytes.get()).isLessThan(1 << 20);
    }

    @Test
    void messagesThatAreNotAskedForStayWithinTheWindow() throws Exception {
        AtomicReference<@Nullable Call> started = new AtomicReference<>();
        AtomicInteger heard = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(1);
        RpcMethod slow = new RpcMethod("test.Test", "Slow", CallKind.CLIENT_STREAM, call -> {
            started.set(call);
            return new CallReceiver() {
                @Override
                public void message(Bytes message) {
                    heard.incrementAndGet();
                    assertThat(message.length()).isEqualTo(1000);
                }

                @Override
                public void halfClose() {
                    call.reply(Bytes.EMPTY);
                    done.countDown();
                }

                @Override
                public void cancelled(Status why) {}
            };
        });
        RawClient client = server.serve(slow).client();
        client.begin(1, "/test.Test/Slow");
        byte[] message = RawClient.message(new byte[1000]);
        for (int sent = 0; sent < 65; sent++) client.send(RawClient.DATA, 0, 1, message);
        client.send(RawClient.PING, 0, 0, new byte[8]);
        RawClient.Frame frame = client.must();
        while (frame.type() != RawClient.PING) {
            assertThat(frame.type() == RawClient.WINDOW_UPDATE && frame.stream() == 1)
                    .isFalse();
            frame = client.must();
        }
        assertThat(heard.get()).isZero();

        Call call = Objects.requireNonNull(started.get());
        call.loop().execute(() -> call.request(40));
        assertThat(client.next(RawClient.WINDOW_UPDATE).stream()).isEqualTo(1);
        client.send(RawClient.DATA, RawClient.END_STREAM, 1, message);
        client.flush();
        call.loop().execute(() -> call.request(1000));
        assertThat(client.answer(1).trailers()).containsEntry("grpc-status", "0");
        assertThat(done.await(5, TimeUnit.SECONDS)).isTrue();
        assertThat(heard.get()).isEqualTo(66);
    }
}
