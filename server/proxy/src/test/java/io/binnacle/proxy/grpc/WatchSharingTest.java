package io.binnacle.proxy.grpc;

import static io.binnacle.proxy.grpc.ProxyUnderTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Code;
import io.binnacle.base.HeapShares;
import io.binnacle.base.Seed;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watchers share members' responses, and each sees what it would have seen alone. */
@Timeout(60)
@Tag("slow")
class WatchSharingTest {

    private static final String WATCH = "/etcdserverpb.Watch/Watch";

    private final History history = new History();
    private final FakeMember member = new FakeMember(history, 1);
    private final ProxyUnderTest proxy = new ProxyUnderTest(member);

    WatchSharingTest() throws IOException {}

    @AfterEach
    void close() {
        proxy.close();
        member.close();
    }

    /** A client with one watcher. */
    private record Client(Call call) {

        static Client watch(Channel channel, long from, Map<String, String> metadata) throws InterruptedException {
            Call call = channel.start(WATCH, metadata, Call.FOREVER);
            create(call, "k", from);
            return new Client(call);
        }

        static void create(Call call, String key, long from) throws InterruptedException {
            var create = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
            send(call, WatchRequest.newBuilder().setCreateRequest(create.setStartRevision(from)));
        }

        void askProgress() throws InterruptedException {
            send(call, WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));
        }

        private static void send(Call call, WatchRequest.Builder request) throws InterruptedException {
            call.send(request.build().toByteArray(), false);
        }

        WatchResponse next() throws Exception {
            byte[] message = call.take();
            if (message == null) throw new AssertionError("the stream has ended: " + call.status());
            return WatchResponse.parseFrom(message);
        }

        /** The revisions it receives, up to the given one. */
        List<Long> upTo(long last) throws Exception {
            List<Long> seen = new ArrayList<>();
            while (seen.isEmpty() || seen.getLast() < last) {
                for (Event event : next().getEventsList()) {
                    seen.add(event.getKv().getModRevision());
                }
            }
            return seen;
        }
    }

    private static List<Long> revisions(long from, long to) {
        return LongStream.rangeClosed(from, to).boxed().toList();
    }

    @Test
    void watchersFromAnywhereSeeEachEventOnceInOrderWhileStreamsBreak() throws Exception {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed);
        for (int at = 0; at < 50; at++) history.put("k", ByteString.EMPTY);
        try (FakeMember one = new FakeMember(history, seed);
                FakeMember two = new FakeMember(history, seed + 1);
                ProxyUnderTest ofTwo = new ProxyUnderTest(one, two)) {
            List<Client> clients = new ArrayList<>();
            List<Long> from = new ArrayList<>();
            for (int at = 0; at < 400; at++) {
                if (random.nextInt(3) > 0) history.put("k", ByteString.EMPTY);
                if (random.nextInt(8) == 0) (random.nextBoolean() ? one : two).breakOne(random.nextInt(100));
                if (random.nextInt(4) > 0) continue;
                long start = random.nextInt(3) == 0 ? 0 : History.FIRST + random.nextLong(history.revision() + 5);
                Client client = Client.watch(ofTwo.client(), start, Map.of());
                WatchResponse created = client.next();
                assertThat(created.getCreated()).isTrue();
                clients.add(client);
                from.add(start == 0 ? created.getHeader().getRevision() + 1 : start);
            }
            long last = history.revision() + 10;
            while (history.revision() < last) history.put("k", ByteString.EMPTY);

            for (int at = 0; at < clients.size(); at++) {
                assertThat(clients.get(at).upTo(last))
                        .as("watcher %d, seed %d", at, seed)
                        .isEqualTo(revisions(from.get(at), last));
            }
            await(() -> one.streams() + two.streams() == 1);
            assertThat(ofTwo.proxy().sharedWatchers()).isEqualTo(clients.size() - 1);
        }
    }

    @Test
    void aClientThatReadsNothingHoldsUpNobodyAndMissesNothing() throws Exception {
        ByteString value = ByteString.copyFrom(new byte[64 << 10]);
        Client slow = Client.watch(proxy.client(), History.FIRST, Map.of());
        Client quick = Client.watch(proxy.client(), History.FIRST, Map.of());
        long last = 0;
        for (int at = 0; at < 400; at++) last = history.put("k", value); // 25 MiB

        assertThat(quick.upTo(last)).isEqualTo(revisions(History.FIRST, last));
        assertThat(slow.upTo(last)).isEqualTo(revisions(History.FIRST, last));
        await(() -> member.streams() == 1);
    }

    @Test
    void watchersThatLagHoldNothingHereOrInTheMemberAndMissNothing() throws Exception {
        ByteString value = ByteString.copyFrom(new byte[100_000]);
        long last = 0;
        for (int at = 0; at < 30; at++) last = history.put("k", value);
        try (ProxyUnderTest small = new ProxyUnderTest(new HeapShares(1 << 20), List.of(member.endpoint()));
                Channel paced = Channel.paced(ProxyUnderTest.channel(List.of(small.endpoint())))) {
            List<Client> slow = new ArrayList<>();
            for (int at = 0; at < 20; at++) slow.add(Client.watch(paced, History.FIRST, Map.of()));
            for (Client each : slow) assertThat(each.next().getCreated()).isTrue();

            await(() -> member.streams() == 0 && small.upstream().usedBytes() == 0);

            for (Client each : slow) assertThat(each.upTo(last)).isEqualTo(revisions(History.FIRST, last));
            await(() -> small.upstream().usedBytes() == 0);
        }
    }

    @Test
    void aClientIsToldToWatchAgainIfItsTokenNoLongerResumesItsWatcher() throws Exception {
        Client client = Client.watch(proxy.client(), 0, Map.of("token", "t"));
        assertThat(client.next().getCreated()).isTrue();

        member.expireTokens();
        member.breakOne(0);

        assertThat(client.call.take()).isNull();
        assertThat(client.call.status())
                .extracting(io.binnacle.client.Status::code)
                .isEqualTo(Code.UNAVAILABLE);
        assertThat(Client.watch(proxy.client(), 0, Map.of("token", "t")).next().getCancelReason())
                .isEqualTo(FakeMember.EXPIRED);
    }

    @Test
    void aClientThatWantsALeaderHearsWhenThereIsNoneAndOthersGoOn() throws Exception {
        Client strict = Client.watch(proxy.client(), 0, Map.of("hasleader", "true"));
        Client patient = Client.watch(proxy.client(), 0, Map.of());
        assertThat(strict.next().getCreated() && patient.next().getCreated()).isTrue();

        member.refuseAll(new Status(Code.UNAVAILABLE, "etcdserver: no leader"));

        assertThat(strict.call.take()).isNull();
        io.binnacle.client.Status end = strict.call.status();
        assertThat(end).isEqualTo(new io.binnacle.client.Status(Code.UNAVAILABLE, "etcdserver: no leader"));
        long written = history.put("k", ByteString.EMPTY);
        assertThat(patient.upTo(written)).containsExactly(written);
    }

    @Test
    void aStreamThatAsksHowFarItIsHearsThatWhenAllItsWatchersHaveSeenEverything() throws Exception {
        Client client = Client.watch(proxy.client(), 0, Map.of());
        Client.create(client.call, "other", 0);
        assertThat(client.next().getCreated()).isTrue();
        assertThat(client.next().getCreated()).isTrue();
        long written = history.put("k", ByteString.EMPTY);
        assertThat(client.upTo(written)).contains(written);

        WatchResponse answer = WatchResponse.getDefaultInstance();
        while (answer.getHeader().getRevision() < written || answer.getEventsCount() > 0) {
            client.askProgress();
            if (client.call.await(TimeUnit.MILLISECONDS.toNanos(100))) answer = client.next();
        }
        assertThat(answer.getWatchId()).isEqualTo(-1);
    }

    @Test
    void aProgressRequestRightBehindTheCreationIsAnswered() throws Exception {
        Client client = Client.watch(proxy.client(), 0, Map.of());
        client.askProgress();

        assertThat(client.next().getCreated()).isTrue();
        assertThat(client.next().getWatchId()).isEqualTo(-1);
    }

    @Test
    void watchersOfDifferentUsersShareNothing() throws Exception {
        Client one = Client.watch(proxy.client(), 0, Map.of("token", "a"));
        Client two = Client.watch(proxy.client(), 0, Map.of("token", "b"));
        assertThat(one.next().getCreated() && two.next().getCreated()).isTrue();
        assertThat(member.streams()).isEqualTo(2);

        one.call.cancel();
        two.call.cancel();

        await(() -> member.streams() == 0);
    }

    /** The member reports a key outside the proxy's namespace, which should be impossible. */
    @Test
    void aStreamEndsSoThatItsClientBeginsAnewWhenItsFeedFailsUnexpectedly() throws Exception {
        ProxySettings settings = new ProxySettings("namespace/", "host", "", "", 0, 0, false, "");
        try (ProxyUnderTest confined = new ProxyUnderTest(settings, member)) {
            Client client = Client.watch(confined.client(), 0, Map.of());
            assertThat(client.next().getCreated()).isTrue();

            history.put("k", ByteString.EMPTY);

            assertThat(client.call.take()).isNull();
            assertThat(client.call.status())
                    .extracting(io.binnacle.client.Status::code)
                    .isEqualTo(Code.UNAVAILABLE);
            await(() -> member.streams() == 0);
        }
    }

    @Test
    void aLastingTaskThatFailsUnexpectedlyBeginsAnew() {
        int[] begun = {0};

        new LastingTask(
                        "test",
                        () -> {
                            if (++begun[0] < 3) throw new IllegalStateException("unexpected");
                        },
                        1)
                .run();

        assertThat(begun[0]).isEqualTo(3);
    }
}
