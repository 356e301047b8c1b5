package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a leader whose proposal dates from revision 3, on a member that is compacted at revision 8 and currently at 9.
 */
class LeaderWatchTest {

    private static final KeyValue LEADER = KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("e/1"))
            .setModRevision(3)
            .build();

    private volatile long compactRevision = 8;
    private volatile long revision = 9;

    private static Event event(Event.EventType type, long revision) {
        return Event.newBuilder()
                .setType(type)
                .setKv(LEADER.toBuilder().setModRevision(revision))
                .build();
    }

    private void range(Call call) {
        call.reply(encoded(RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .addKvs(LEADER)));
    }

    private void watch(Call call, Bytes message) throws IOException {
        long start =
                WatchRequest.parseFrom(message.toByteArray()).getCreateRequest().getStartRevision();
        call.send(encoded(WatchResponse.newBuilder().setCreated(true)));
        if (start < compactRevision) {
            call.send(encoded(WatchResponse.newBuilder().setCanceled(true).setCompactRevision(compactRevision)));
            revision = compactRevision;
        } else {
            call.send(encoded(WatchResponse.newBuilder().addEvents(event(Event.EventType.PUT, start))));
            call.send(encoded(WatchResponse.newBuilder().addEvents(event(Event.EventType.DELETE, start + 1))));
        }
    }

    /** The revisions reported over the given number of rounds. */
    private List<Long> told(int rounds) throws Exception {
        List<Long> told = new ArrayList<>();
        try (ScriptedMember member = new ScriptedMember(List.of(
                ScriptedMember.unary("KV", "Range", (call, message) -> range(call)),
                ScriptedMember.watch(this::watch)))) {
            LeaderWatch leaders =
                    new LeaderWatch(member.client, "e", (header, leader) -> told.add(leader.getModRevision()));
            for (int round = 0; round < rounds; round++) leaders.next();
        }
        return told;
    }

    @Test
    void aLeaderFromBeforeACompactionIsFollowed() throws Exception {
        assertThat(told(1)).containsExactly(3L, 10L);
    }

    @Test
    void whatACompactionOvertakesIsReadAgainAndToldOnce() throws Exception {
        compactRevision = 20;

        assertThat(told(2)).containsExactly(3L, 21L);
    }
}
