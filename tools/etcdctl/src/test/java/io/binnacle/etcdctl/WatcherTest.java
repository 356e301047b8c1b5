package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests a watch whose member disconnects after each message. */
class WatcherTest {

    private static final long NEWEST = 9;

    private static final WatchCreateRequest FROM_4 =
            WatchCreateRequest.newBuilder().setStartRevision(4).build();

    private final AtomicInteger watches = new AtomicInteger();
    private final List<Long> starts = new CopyOnWriteArrayList<>();

    /**
     * Serves two events at a time for a key that was put at every revision. Headers carry the latest revision, as on a
     * real member.
     */
    private void serve(Call call, Bytes message) throws IOException {
        long start =
                WatchRequest.parseFrom(message.toByteArray()).getCreateRequest().getStartRevision();
        starts.add(start);
        ResponseHeader header = ResponseHeader.newBuilder().setRevision(NEWEST).build();
        WatchResponse.Builder events = WatchResponse.newBuilder().setHeader(header);
        for (long revision = start; revision < start + 2 && revision <= NEWEST; revision++) {
            events.addEvents(Event.newBuilder()
                    .setKv(KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .setModRevision(revision)));
        }
        call.send(encoded(WatchResponse.newBuilder().setHeader(header).setCreated(true)));
        call.send(encoded(events));
        call.finish(new Status(Code.UNAVAILABLE, "the member goes away"));
    }

    @Test
    void aWatchResumesAfterTheLastEventSoThatNoneComesTwiceAndNoneIsMissing() throws Exception {
        List<Long> seen = new ArrayList<>();
        try (ScriptedMember member = new ScriptedMember(List.of(ScriptedMember.watch(this::serve)));
                Watcher watcher = Watcher.patient(member.client, FROM_4)) {
            while (seen.size() < 6) {
                for (Event event : Objects.requireNonNull(watcher.next()).getEventsList()) {
                    seen.add(event.getKv().getModRevision());
                }
            }
        }

        assertThat(seen).containsExactly(4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(starts).startsWith(4L, 6L, 8L);
    }

    private static void refused(Call call, String why) {
        call.send(encoded(
                WatchResponse.newBuilder().setCreated(true).setCanceled(true).setCancelReason(why)));
    }

    @Test
    void aWatchWhoseTokenGrewOldGoesOnAfterALogin() throws Exception {
        AtomicInteger logins = new AtomicInteger();
        var watch = ScriptedMember.watch((call, message) -> {
            if (watches.incrementAndGet() == 1) {
                refused(call, "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token");
            } else {
                serve(call, message);
            }
        });
        Credentials user = new Credentials("", "u", "pw");
        try (ScriptedMember member = new ScriptedMember(List.of(ScriptedMember.login(logins), watch), user);
                Watcher watcher = Watcher.patient(member.client, FROM_4)) {
            assertThat(Objects.requireNonNull(watcher.next()).getEventsCount()).isEqualTo(2);
        }

        assertThat(logins).hasValue(2);
    }

    @Test
    void aWatchThatIsRefusedForGoodEnds() throws Exception {
        try (ScriptedMember member = new ScriptedMember(List.of(
                        ScriptedMember.watch((call, message) -> refused(call, "etcdserver: invalid auth token"))));
                Watcher watcher = Watcher.patient(member.client, WatchCreateRequest.getDefaultInstance())) {
            assertThat(Objects.requireNonNull(watcher.next()).getCanceled()).isTrue();
            assertThat(watcher.next()).isNull();
        }
    }

    @Test
    void theImpatientEndWhereNobodyHasALeaderAndOthersWait() throws Exception {
        try (ScriptedMember member = new ScriptedMember(List.of(ScriptedMember.watch((call, message) -> {
            if (watches.incrementAndGet() < 4) {
                call.finish(new Status(Code.UNAVAILABLE, "etcdserver: no leader"));
            } else {
                serve(call, message);
            }
        })))) {
            try (Watcher watcher = Watcher.impatient(member.client, FROM_4)) {
                assertThatThrownBy(watcher::next).hasMessage("etcdserver: no leader");
            }
            try (Watcher watcher = Watcher.patient(member.client, FROM_4)) {
                assertThat(watcher.next()).isNotNull();
            }
        }
    }
}
