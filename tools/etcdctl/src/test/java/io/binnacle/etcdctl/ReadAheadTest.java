package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a watch with more changes than the connection can buffer. */
class ReadAheadTest {
    private static final int CHANGES = 12;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1_000_000]);

    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    private static Bytes change(int revision) {
        KeyValue pair = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(VALUE)
                .setModRevision(revision)
                .build();
        return encoded(WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .addEvents(Event.newBuilder().setKv(pair)));
    }

    private CallReceiver watch(Call call) {
        call.request(1);
        return new CallReceiver() {
            @Override
            public void message(Bytes message) {
                for (int revision = 1; revision <= CHANGES; revision++) call.send(change(revision));
                assertThat(call.writable()).isFalse();
            }

            @Override
            public void writable() {
                drained.complete(null);
            }

            @Override
            public void cancelled(Status why) {}
        };
    }

    @Test
    void theMemberIsRidOfTheChangesBeforeAnybodyLooksAtThem() throws Exception {
        RpcMethod method = new RpcMethod("etcdserverpb.Watch", "Watch", CallKind.BIDI, this::watch);
        try (ScriptedMember member = new ScriptedMember(List.of(method));
                Watcher watcher = Watcher.patient(
                        member.client,
                        WatchCreateRequest.newBuilder().setStartRevision(1).build());
                ReadAhead ahead = ReadAhead.of(watcher)) {
            drained.get(20, TimeUnit.SECONDS);

            for (int revision = 1; revision <= CHANGES; revision++) {
                assertThat(Objects.requireNonNull(ahead.next()).getHeader().getRevision())
                        .isEqualTo(revision);
            }
        }
    }
}
