package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests which calls are retried when a member rejects them. */
class ClientTest {
    private static final Status OLD = new Status(Code.INVALID_ARGUMENT, "etcdserver: revision of auth store is old");

    private final AtomicInteger calls = new AtomicInteger();
    private volatile Status refusal = OLD;

    /** Rejects the first two calls. */
    private void answer(Call call, Bytes unused) {
        if (calls.incrementAndGet() <= 2) {
            call.finish(refusal);
        } else {
            call.reply(Bytes.of(new byte[0])); // the default instance of any message
        }
    }

    private void put(Credentials who) throws Exception {
        call(who, Rpc.put(), PutRequest.getDefaultInstance());
    }

    private <Q extends MessageLite> void call(Credentials who, Method<Q, ?> method, Q request) throws Exception {
        RpcMethod put = ScriptedMember.unary("KV", "Put", this::answer);
        RpcMethod range = ScriptedMember.unary("KV", "Range", this::answer);
        try (ScriptedMember member = new ScriptedMember(List.of(put, range), who)) {
            member.client.unary(method, request, TimeUnit.SECONDS.toNanos(10));
        }
    }

    @Test
    void aClientThatIsKnownByACertificateAsksAgain() throws Exception {
        put(Credentials.NOBODY);

        assertThat(calls).hasValue(3);
    }

    @Test
    void aTokenGivenReadyCannotBeRenewed() {
        assertThatThrownBy(() -> put(new Credentials("token", "", "")))
                .hasMessageContaining("revision of auth store is old");

        assertThat(calls).hasValue(1);
    }

    @Test
    void whatChangesNothingIsAskedAgainWhenTheLeaderChanged() throws Exception {
        refusal = new Status(Code.UNAVAILABLE, "etcdserver: leader changed");

        call(Credentials.NOBODY, Rpc.range(), RangeRequest.getDefaultInstance());

        assertThat(calls).hasValue(3);
    }

    @Test
    void aPutIsNotAskedAgainWhenTheLeaderChanged() {
        refusal = new Status(Code.UNAVAILABLE, "etcdserver: leader changed");

        assertThatThrownBy(() -> put(Credentials.NOBODY)).hasMessageContaining("leader changed");

        assertThat(calls).hasValue(1);
    }
}
