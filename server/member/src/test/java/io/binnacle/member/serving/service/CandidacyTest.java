package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.netty.TestServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A key that was put at revision 5 waits behind an older one. */
class CandidacyTest {

    private static final ByteString OWN = ByteString.copyFromUtf8("l/2");
    private static final KeyValue OLDER = KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("l/1"))
            .setCreateRevision(3)
            .build();

    private final List<Call> watches = new ArrayList<>();
    /** The start revision requested by each watch. */
    private final List<Long> starts = new ArrayList<>();

    private final List<String> heard = new ArrayList<>();
    private final InnerCalls calls = new InnerCalls(List.of(
            method("KV", "Range", CallKind.UNARY, this::range), method("Watch", "Watch", CallKind.BIDI, this::watch)));
    private long revision = 6;
    private boolean olderGone;

    @FunctionalInterface
    private interface Answer {
        void to(Call call, Bytes message) throws InvalidProtocolBufferException;
    }

    private static RpcMethod method(String service, String method, CallKind kind, Answer answer) {
        return new RpcMethod(
                "etcdserverpb." + service,
                method,
                kind,
                TestServer.onMessage((call, message) -> assertDoesNotThrow(() -> answer.to(call, message))));
    }

    private void range(Call call, Bytes message) throws InvalidProtocolBufferException {
        RangeRequest request = RangeRequest.parseFrom(message.asByteBuffer());
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(revision));
        if (request.getKey().equals(OWN)) {
            response.addKvs(KeyValue.newBuilder().setKey(OWN).setCreateRevision(5));
        } else if (!olderGone) {
            response.addKvs(OLDER);
        }
        call.reply(Services.encode(response));
    }

    private void watch(Call call, Bytes message) throws InvalidProtocolBufferException {
        watches.add(call);
        starts.add(WatchRequest.parseFrom(message.asByteBuffer())
                .getCreateRequest()
                .getStartRevision());
    }

    @Test
    void aWaitingCandidateReadsAgainWhereACompactionCameBetweenReadingAndWatching() {
        RpcMethod waits = method(
                "Lock",
                "Lock",
                CallKind.UNARY,
                (call, name) -> new Candidacy(calls, call, ByteString.copyFromUtf8("l"), heard::add)
                        .awaitTurn(
                                OWN,
                                5,
                                () -> heard.add("withdrawn"),
                                header -> heard.add("its turn at " + header.getRevision()),
                                RefusalStatus.SESSION_EXPIRED));
        TestCall.of(List.of(waits), waits.path(), Metadata.EMPTY, Bytes.EMPTY);
        revision = 9;

        watches.getFirst()
                .send(Services.encode(
                        WatchResponse.newBuilder().setCanceled(true).setCompactRevision(8)));

        assertThat(heard).isEmpty();
        assertThat(starts).containsExactly(6L, 9L);
        olderGone = true;
        revision = 10;
        Event gone =
                Event.newBuilder().setType(Event.EventType.DELETE).setKv(OLDER).build();
        watches.getLast().send(Services.encode(WatchResponse.newBuilder().addEvents(gone)));
        assertThat(heard).containsExactly("its turn at 10");
    }

    /** An observer's call that takes messages only while it is told to. */
    private static final class Reader extends TestCall {
        int messages;

        @Override
        public void send(Bytes message) {
            messages++;
        }

        @Override
        public void send(long length, MessageBody body) {
            throw new AssertionError("a leader is sent whole");
        }
    }

    @Test
    void anObserverThatDoesNotReadKeepsNoMessagesOutsideItsTransportAndLosesNone() throws Exception {
        Reader reader = new Reader();
        ObserveCall observer = new ObserveCall(
                TestCall.services(new SimMember().start(), 1 << 20, 128, Long.MAX_VALUE), calls, reader);
        observer.message(Services.encode(LeaderRequest.newBuilder().setName(ByteString.copyFromUtf8("l"))));

        reader.reads = false;
        Event proclaimed =
                Event.newBuilder().setKv(OLDER.toBuilder().setModRevision(8)).build();
        watches.getFirst().send(Services.encode(WatchResponse.newBuilder().addEvents(proclaimed)));
        assertThat(watches.getFirst().ended()).as("the watch has ended").isTrue();
        assertThat(reader.messages).isEqualTo(2);

        reader.reads = true;
        observer.writable();
        assertThat(starts).containsExactly(7L, 9L);
    }
}
