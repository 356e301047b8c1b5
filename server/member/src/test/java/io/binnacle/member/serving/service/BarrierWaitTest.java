package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The transport stops counting a request whose client has left, so no wait may keep it. */
class BarrierWaitTest {

    @Test
    void aReadThatWaitsForAQuorumLetsGoOfItsRequestWhenItsClientLeaves() throws Exception {
        SimMember sim = new SimMember();
        WiredMember wired = sim.startWired(SimMember.emptyDisk(), List.of(new ManualLoop()));
        Bytes absentVoter = Services.encode(MemberAddRequest.newBuilder().addPeerURLs("http://127.0.0.1:1"));
        sim.run(TestCall.of(wired.methods(), "/etcdserverpb.Cluster/MemberAdd", Metadata.EMPTY, absentVoter)::ended);

        WeakReference<byte[]> request = readAndLeave(wired.methods());
        try {
            System.gc();
        } finally {
            Reference.reachabilityFence(wired);
        }

        assertThat(request.get()).as("the request").isNull();
    }

    private static WeakReference<byte[]> readAndLeave(List<RpcMethod> methods) {
        RpcMethod range = methods.stream()
                .filter(each -> each.method().equals("Range"))
                .findFirst()
                .orElseThrow();
        TestCall call = new TestCall();
        Bytes request = Services.encode(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")));
        CallReceiver receiver = range.handler().start(call);
        receiver.message(request);
        assertThat(call.ended()).as("before the barrier").isFalse();
        receiver.cancelled(RefusalStatus.CONTEXT_CANCELED);
        return new WeakReference<>(request.array());
    }
}
