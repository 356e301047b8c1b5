package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.replication.consensus.SimMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class WaitingRequestsTest {
    private static final int LARGE_BYTES = 100_000;

    @Test
    void largeRequestsWaitForABarrierOnlyWithinTheirShare() throws Exception {
        fillAndFree(Metadata.EMPTY);
    }

    @Test
    void largeRequestsWaitForTheirTokenOnlyWithinTheirShare() throws Exception {
        fillAndFree(Metadata.of("token", "ofALaterEntry.1000000"));
    }

    /** The share is freed even if the call has ended while it waited. */
    private void fillAndFree(Metadata headers) throws Exception {
        SimMember sim = new SimMember();
        LocalMember member = sim.start();
        sim.commit(Kind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName("root"));
        sim.commit(
                Kind.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        sim.commit(Kind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
        Identities identities = new Identities(member, new TokenScheme.Simple(new SecureRandom()), false);
        Services services = new Services(member, identities, 1 << 20, 128, Long.MAX_VALUE, 1 << 30, LARGE_BYTES);
        RpcMethod range =
                new KvService(services, Runnable::run, 1_000).methods().getFirst();

        TestCall first = read(range, headers, LARGE_BYTES);
        assertThat(first.status).isNull();
        assertThat(read(range, headers, LARGE_BYTES).status)
                .as("the second large read")
                .isEqualTo(RefusalStatus.of(Refusal.TOO_MANY_REQUESTS));
        assertThat(read(range, headers, 10).status).isNull();

        first.status = RefusalStatus.CONTEXT_CANCELED;
        first.loop().turn();
        assertThat(read(range, headers, LARGE_BYTES).status).isNull();
    }

    /** Begins a read, which waits until its loop gets a turn. */
    private static TestCall read(RpcMethod range, Metadata headers, int keyBytes) {
        TestCall call = new TestCall(headers, ManualLoop.inTurns(() -> 0));
        call.loop().inLoop = false;
        RangeRequest.Builder request = RangeRequest.newBuilder().setKey(ByteString.copyFrom(new byte[keyBytes]));
        range.handler().start(call).message(Services.encode(request));
        assertThat(call.answer).as("the answer, although nobody has logged in").isEqualTo(Bytes.EMPTY);
        return call;
    }
}
