package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.Seed;
import io.binnacle.client.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RecordingCall;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests against a member that sends fragmented responses and disconnects between any two fragments. */
@Timeout(60)
class FragmentsTest {

    private static final long LAST = 300;

    private final SplittableRandom random;
    private final long seed = Seed.value();
    /** The event history: up to four events per revision. */
    private final List<Event> history = new ArrayList<>();

    private int breaks;

    FragmentsTest() {
        random = new SplittableRandom(seed);
        for (long revision = 1; revision <= LAST; revision++) {
            for (int event = random.nextInt(4); event >= 0; event--) {
                history.add(Event.newBuilder()
                        .setKv(KeyValue.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k" + event))
                                .setModRevision(revision))
                        .build());
            }
        }
    }

    private static void send(io.binnacle.rpc.Call call, WatchResponse.Builder response) {
        call.send(
                Upstream.encoded(response.setHeader(ResponseHeader.newBuilder().setRevision(LAST))));
    }

    private void watch(io.binnacle.rpc.Call call, Bytes message) {
        WatchRequest request = assertDoesNotThrow(() -> WatchRequest.parseFrom(message.toByteArray()));
        send(call, WatchResponse.newBuilder().setCreated(true));
        for (long revision = request.getCreateRequest().getStartRevision(); revision <= LAST; ) {
            long from = revision;
            long to = Math.min(LAST, revision + random.nextInt(4));
            List<Event> events = history.stream()
                    .filter(event -> event.getKv().getModRevision() >= from
                            && event.getKv().getModRevision() <= to)
                    .toList();
            for (int at = 0; at < events.size(); ) {
                if (random.nextInt(8) == 0) {
                    breaks++;
                    call.finish(new Status(Code.UNAVAILABLE, "the member goes away"));
                    return;
                }
                int end = Math.min(events.size(), at + 1 + random.nextInt(5));
                send(
                        call,
                        WatchResponse.newBuilder()
                                .addAllEvents(events.subList(at, end))
                                .setFragment(end < events.size()));
                at = end;
            }
            revision = to + 1;
        }
    }

    @Test
    void aWatcherThatIsSplitOffAmidAResponseGetsOnlyTheRestOfIt() {
        WatchCreateRequest range = WatchCreateRequest.getDefaultInstance();
        try (Upstream idle = new Upstream(ProxyUnderTest.channel(List.of("127.0.0.1:0")), 1)) {
            Keyspace keys = new Keyspace(Bytes.EMPTY);
            RecordingCall call = new RecordingCall();
            WatchStream stream = new WatchStream(new Watches(idle, keys), call);
            Watcher slow = new Watcher(0, 1, false, new Outbox(call), stream);
            Feed shared = new Feed(new WatchGroup(idle, keys, new Watches.Kind(range, Map.of()), () -> {}), slow);
            Event event = Event.newBuilder()
                    .setKv(KeyValue.newBuilder().setModRevision(5))
                    .build();
            WatchResponse.Builder response = WatchResponse.newBuilder().addAllEvents(List.of(event, event));
            assertThat(shared.advance(response.setFragment(true).build())).isZero();

            Feed own = shared.splitOff(slow);
            own.beginsAnew();

            assertThat(own.next).isEqualTo(5);
            assertThat(own.advance(response.addEvents(event).setFragment(false).build()))
                    .as("repeated events")
                    .isEqualTo(2);
        }
    }

    @Test
    void eachEventComesOnceAndNoRevisionInTwoResponsesWhereverTheMemberIsLost() throws Exception {
        CallHandler member = call -> {
            call.request(1);
            return TestServer.onMessage(this::watch).start(call);
        };
        List<Event> seen = new ArrayList<>();
        try (TestServer server =
                        new TestServer().serve(new RpcMethod("etcdserverpb.Watch", "Watch", CallKind.BIDI, member));
                ProxyUnderTest proxy = new ProxyUnderTest(
                        new ProxySettings("", "host", "", "", 0, 0, false, ""),
                        List.of("127.0.0.1:" + server.port()))) {
            Call call = proxy.client().start("/etcdserverpb.Watch/Watch", Map.of(), Call.FOREVER);
            call.send(
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("k"))
                                    .setStartRevision(1)
                                    .setFragment(true))
                            .build()
                            .toByteArray(),
                    false);
            boolean midway = false;
            while (midway || seen.size() < history.size()) {
                WatchResponse response = WatchResponse.parseFrom(call.take());
                if (response.getEventsCount() == 0) continue;
                if (!midway && !seen.isEmpty()) {
                    assertThat(response.getEvents(0).getKv().getModRevision())
                            .as("seed %d", seed)
                            .isGreaterThan(seen.getLast().getKv().getModRevision());
                }
                seen.addAll(response.getEventsList());
                midway = response.getFragment();
            }
        }

        assertThat(seen).as("seed %d", seed).isEqualTo(history);
        assertThat(breaks).as("seed %d", seed).isPositive();
    }
}
