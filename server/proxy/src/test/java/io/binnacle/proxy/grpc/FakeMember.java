package io.binnacle.proxy.grpc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member that answers reads with its revision and serves watchers from a {@link History}, in random batches and at a
 * random pace.
 */
final class FakeMember implements AutoCloseable {

    static final String EXPIRED = "etcdserver: invalid auth token";

    private final History history;
    private final TestServer listener;
    private final List<Stream> streams = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private volatile boolean expired;

    FakeMember(History history, long seed) {
        this.history = history;
        SplittableRandom random = new SplittableRandom(seed);
        Status denied = new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied ü");
        this.listener = new TestServer()
                .serve(
                        kv("Range", this::range),
                        kv("Put", call -> call.reply(Bytes.EMPTY)),
                        kv("DeleteRange", call -> call.finish(denied)),
                        new RpcMethod(
                                "etcdserverpb.Watch",
                                "Watch",
                                CallKind.BIDI,
                                call -> new Stream(call, random.split())));
        history.listen(() -> streams.forEach(stream -> stream.call.loop().execute(stream::pump)));
    }

    String endpoint() {
        return "127.0.0.1:" + listener.port();
    }

    /** The number of open watch streams. */
    int streams() {
        return streams.size();
    }

    int reads() {
        return reads.get();
    }

    /** Refuses all watchers from now on. */
    void expireTokens() {
        expired = true;
    }

    /** Ends one watch stream, as a stopping member would. */
    void breakOne(int index) {
        List<Stream> open = List.copyOf(streams); // one may end meanwhile
        if (open.isEmpty()) return;
        Stream stream = open.get(index % open.size());
        stream.call.loop().execute(() -> stream.end(new Status(Code.UNAVAILABLE, "the member goes away")));
    }

    /** Ends all watch streams with the given status. */
    void refuseAll(Status status) {
        for (Stream stream : streams) stream.call.loop().execute(() -> stream.end(status));
    }

    private static RpcMethod kv(String name, Consumer<Call> answer) {
        return new RpcMethod(
                "etcdserverpb.KV", name, CallKind.UNARY, TestServer.onMessage((call, message) -> answer.accept(call)));
    }

    private ResponseHeader.Builder header() {
        return ResponseHeader.newBuilder().setClusterId(1).setRevision(history.revision());
    }

    private void range(Call call) {
        reads.incrementAndGet();
        call.reply(Upstream.encoded(RangeResponse.newBuilder().setHeader(header())));
    }

    /** One watcher on its own stream. Confined to the call's event loop. */
    private final class Stream implements CallReceiver {
        private final Call call;
        private final SplittableRandom random;
        private long next = -1;

        Stream(Call call, SplittableRandom random) {
            this.call = call;
            this.random = random;
            streams.add(this);
            call.request(1);
        }

        @Override
        public void message(Bytes message) {
            call.request(1);
            WatchCreateRequest create = request(message);
            if (create == null) {
                if (next > history.revision()) {
                    send(WatchResponse.newBuilder().setHeader(header()).setWatchId(-1));
                }
                return; // a lagging watcher gets no response, as on a real member
            }
            if (expired) {
                send(WatchResponse.newBuilder()
                        .setWatchId(-1)
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(EXPIRED));
                return;
            }
            long revision = history.revision();
            next = create.getStartRevision() == 0 ? revision + 1 : create.getStartRevision();
            send(WatchResponse.newBuilder()
                    .setHeader(header().setRevision(revision))
                    .setCreated(true));
            pump();
        }

        /** Returns null for a progress request. */
        private static @Nullable WatchCreateRequest request(Bytes message) {
            WatchRequest request = assertDoesNotThrow(() -> WatchRequest.parseFrom(message.toByteArray()));
            return request.hasCreateRequest() ? request.getCreateRequest() : null;
        }

        private void send(WatchResponse.Builder response) {
            call.send(Upstream.encoded(response));
        }

        void pump() {
            while (next >= 0 && !call.ended() && call.writable()) {
                if (random.nextInt(4) == 0) { // random pause
                    var unused = call.loop().schedule(this::pump, 100_000);
                    return;
                }
                List<Event> events = new ArrayList<>(history.from(next, 1 + random.nextInt(5)));
                if (events.isEmpty()) return;
                next = events.getLast().getKv().getModRevision() + 1;
                send(WatchResponse.newBuilder().setHeader(header()).addAllEvents(events));
            }
        }

        @Override
        public void writable() {
            pump();
        }

        void end(Status status) {
            if (streams.remove(this)) call.finish(status);
        }

        @Override
        public void cancelled(Status why) {
            streams.remove(this);
        }
    }

    /** Stops without notifying connected clients. */
    void stop() {
        listener.running().close();
    }

    @Override
    public void close() {
        listener.close();
    }
}
