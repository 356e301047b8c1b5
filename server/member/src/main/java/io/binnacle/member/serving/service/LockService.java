package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.api.v3lockpb.UnlockResponse;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.function.Consumer;

/** etcd's Lock service, built on this member's keys and leases. */
public final class LockService {

    private static final String NAME = "v3lockpb.Lock";

    private final Services services;
    private final InnerCalls calls;

    /** Creates the service; {@code inner} provides the member's KV, lease and watch methods. */
    public LockService(Services services, List<RpcMethod> inner) {
        this.services = services;
        this.calls = new InnerCalls(inner);
    }

    public List<RpcMethod> methods() {
        return List.of(
                services.method(NAME, "Lock", LockRequest.getDefaultInstance(), this::lock),
                services.method(NAME, "Unlock", UnlockRequest.getDefaultInstance(), this::unlock));
    }

    private void lock(UnaryCall call, LockRequest request) {
        LockCall.begin(calls, call, request);
    }

    private void unlock(Call call, UnlockRequest request) {
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
        Consumer<Bytes> deleted = response -> {
            var header =
                    InnerCalls.parse(response, DeleteRangeResponse.parser()).getHeader();
            call.reply(Services.encode(UnlockResponse.newBuilder().setHeader(header)));
        };
        Consumer<Status> refused = why -> call.finish(RefusalStatus.unknown(why.message()));
        calls.unary(call, "etcdserverpb.KV/DeleteRange", delete, deleted, refused);
    }
}
