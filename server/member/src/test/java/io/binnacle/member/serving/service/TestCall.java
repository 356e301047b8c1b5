package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RecordingCall;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import java.util.List;

/** A recorded call to a member's services. */
class TestCall extends RecordingCall {

    TestCall() {}

    TestCall(Metadata headers, ManualLoop loop) {
        super(headers, loop);
    }

    /** Calls a method with one message. */
    static TestCall of(List<RpcMethod> methods, String path, Metadata headers, Bytes message) {
        TestCall call = new TestCall(headers, new ManualLoop());
        call.path = path;
        RpcMethod method = methods.stream()
                .filter(one -> one.path().equals(path))
                .findFirst()
                .orElseThrow();
        method.handler().start(call).message(message);
        return call;
    }

    static Services services(LocalMember member, int requestBytesMax, int txnOpsMax, long slowNanos) {
        Identities identities = new Identities(member, new TokenScheme.Simple(new SecureRandom()), false);
        return new Services(member, identities, requestBytesMax, txnOpsMax, slowNanos);
    }
}
