package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** All methods that the gateway routes to, with test-supplied handlers. */
public final class JsonMethods {

    private JsonMethods() {}

    /** The methods, each with a handler from the given factory. */
    static List<RpcMethod> of(Function<MethodDescriptor, CallHandler> handlers) {
        List<RpcMethod> methods = new ArrayList<>();
        for (MethodDescriptor method : ApiDescriptors.methods()) {
            CallKind kind = method.isClientStreaming()
                    ? CallKind.BIDI
                    : method.isServerStreaming() ? CallKind.SERVER_STREAM : CallKind.UNARY;
            methods.add(
                    new RpcMethod(method.getService().getFullName(), method.getName(), kind, handlers.apply(method)));
        }
        return methods;
    }

    /** The methods of a server that rejects every call. */
    public static List<RpcMethod> refusing() {
        return of(method -> call -> {
            call.finish(new Status(Code.UNAVAILABLE, "nobody is here"));
            return new CallReceiver() {
                @Override
                public void message(Bytes message) {}

                @Override
                public void cancelled(Status why) {}
            };
        });
    }
}
