package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a claim made at revision 5, queued behind an older one that is deleted at revision 8. */
class ClaimTest {

    private static final KeyValue OLDER = KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("l/1"))
            .setCreateRevision(3)
            .build();

    /** The create revision of the claim's key as the member finally reports it; 0 if the key is gone. */
    private long ownCreated = 5;

    private volatile boolean olderGone;
    /** Whether a compaction overtakes the next watch. */
    private volatile boolean overtaken;

    private static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private void range(Call call, Bytes message) throws IOException {
        RangeRequest request = RangeRequest.parseFrom(message.toByteArray());
        RangeResponse.Builder response = RangeResponse.newBuilder().setHeader(header(olderGone ? 8 : 6));
        boolean queue = request.getMaxCreateRevision() > 0;
        if (queue && !olderGone) response.addKvs(OLDER).setCount(1);
        if (!queue && ownCreated > 0) {
            response.addKvs(KeyValue.newBuilder().setKey(request.getKey()).setCreateRevision(ownCreated))
                    .setCount(1);
        }
        call.reply(encoded(response));
    }

    private void watch(Call call) {
        call.send(encoded(WatchResponse.newBuilder().setHeader(header(6)).setCreated(true)));
        if (overtaken) {
            overtaken = false;
            call.send(encoded(WatchResponse.newBuilder()
                    .setHeader(header(7))
                    .setCanceled(true)
                    .setCompactRevision(7)));
            return;
        }
        olderGone = true;
        Event gone = Event.newBuilder()
                .setType(Event.EventType.DELETE)
                .setKv(OLDER.toBuilder().setModRevision(8))
                .build();
        call.send(encoded(WatchResponse.newBuilder().setHeader(header(8)).addEvents(gone)));
    }

    /** The revision at which the claim is held, or 0 if it is lost. */
    private long acquire() throws Exception {
        try (ScriptedMember member = new ScriptedMember(List.of(
                ScriptedMember.unary(
                        "KV",
                        "Txn",
                        (call, message) -> call.reply(encoded(
                                TxnResponse.newBuilder().setHeader(header(5)).setSucceeded(true)))),
                ScriptedMember.unary("KV", "Range", this::range),
                ScriptedMember.watch((call, message) -> watch(call))))) {
            Claim claim = new Claim(member.client, "l", 7);
            return claim.acquire(ByteString.EMPTY) == null ? 0 : claim.revision();
        }
    }

    @Test
    void aClaimIsHeldOnceNoOlderOneIsThere() throws Exception {
        assertThat(acquire())
                .as("behind all that was done under the older claim")
                .isEqualTo(8);
    }

    @Test
    void aClaimWaitsOnWhereACompactionOvertakesItsWatch() throws Exception {
        overtaken = true;

        assertThat(acquire()).isEqualTo(8);

        assertThat(olderGone).isTrue();
    }

    @Test
    void aClaimIsLostWithTheLeaseThatEndedWhileItWaited() throws Exception {
        ownCreated = 0;

        assertThat(acquire()).isZero();
    }

    @Test
    void aKeyThatWasMadeAnewIsAnotherClaim() throws Exception {
        ownCreated = 7;

        assertThat(acquire()).isZero();
    }
}
