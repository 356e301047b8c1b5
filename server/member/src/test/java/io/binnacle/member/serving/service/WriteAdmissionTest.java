package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.rpc.RecordingCall;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A burst of large writes waits before the log, so that other writes find it short. */
class WriteAdmissionTest {

    private static final int BURST = 30;
    private static final int LARGE_BYTES = 1 << 20;

    private final SimMember sim = new SimMember();
    private final LocalMember member = sim.start();
    private final RpcMethod put = new KvService(
                    TestCall.services(member, 4 << 20, 128, Long.MAX_VALUE), Runnable::run, 1000)
            .methods().stream()
                    .filter(each -> each.method().equals("Put"))
                    .findFirst()
                    .orElseThrow();

    WriteAdmissionTest() throws Exception {}

    private RecordingCall put(String address, int valueBytes) {
        RecordingCall call = new RecordingCall() {
            @Override
            public String remoteAddress() {
                return address;
            }
        };
        PutRequest.Builder request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(address))
                .setValue(ByteString.copyFrom(new byte[valueBytes]));
        put.handler().start(call).message(Services.encode(request));
        return call;
    }

    private static long revision(RecordingCall call) throws Exception {
        return PutResponse.parseFrom(call.answer.toByteArray()).getHeader().getRevision();
    }

    @Test
    void smallerWritesAndThoseOfOtherConnectionsPassABurstWhichIsServedWhole() throws Exception {
        List<RecordingCall> burst =
                Stream.generate(() -> put("a:1", LARGE_BYTES)).limit(BURST).toList();
        assertThat(member.proposals().pendingBytes())
                .isBetween((long) LARGE_BYTES, HeapShares.PROCESS.backlogBytes() / 2);
        List<RecordingCall> passing = List.of(put("a:1", 10), put("a:1", 20_000), put("b:1", LARGE_BYTES));

        sim.run(() -> burst.stream().allMatch(RecordingCall::ended));
        assertThat(burst).allMatch(each -> Status.OK.equals(each.status));
        for (RecordingCall each : passing) assertThat(revision(each)).isLessThan(BURST / 2);
    }
}
