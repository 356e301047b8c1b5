package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.base.Code;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import java.util.ArrayList;
import java.util.List;

/** All methods that the gateway routes to, with test-supplied handlers. */
public final class JsonMethods {

    private JsonMethods() {}

    /** The methods, all with the same handler. */
    static List<RpcMethod> of(CallHandler handler) {
        List<RpcMethod> methods = new ArrayList<>();
        for (MethodDescriptor method : ApiDescriptors.methods()) {
            CallKind kind = method.isClientStreaming()
                    ? CallKind.BIDI
                    : method.isServerStreaming() ? CallKind.SERVER_STREAM : CallKind.UNARY;
            methods.add(new RpcMethod(method.getService().getFullName(), method.getName(), kind, handler));
        }
        return methods;
    }

    /** A gateway to these methods, which rejects the calls of all others. */
    public static JsonApi gateway(List<RpcMethod> served) {
        List<RpcMethod> methods = new ArrayList<>(refusing());
        methods.addAll(served);
        return new JsonApi(methods, RpcObserver.NONE, 1, 4 << 20, 0);
    }

    private static List<RpcMethod> refusing() {
        return of(call -> {
            call.finish(new Status(Code.UNAVAILABLE, "nobody is here"));
            return TestServer.onMessage((unused, message) -> {}).start(call);
        });
    }
}
