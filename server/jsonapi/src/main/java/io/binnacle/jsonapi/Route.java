package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.base.Check;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The target of a path.
 *
 * @param observers one per event loop
 */
record Route(RpcMethod method, List<RpcObserver.MethodObserver> observers) {

    Descriptor request() {
        return Shapes.of(method).request;
    }

    AnswerShape answer() {
        return Shapes.of(method).answer;
    }

    /** Made at the first JSON request, since descriptors are slow to load and most members never get one. */
    private record Shapes(Descriptor request, AnswerShape answer) {
        private static final Map<String, Shapes> BY_METHOD = all();

        static Shapes of(RpcMethod method) {
            return Check.present(BY_METHOD.get(method.fullName()));
        }

        private static Map<String, Shapes> all() {
            Map<String, Shapes> all = new HashMap<>();
            for (MethodDescriptor method : ApiDescriptors.methods()) {
                all.put(
                        method.getFullName(),
                        new Shapes(method.getInputType(), AnswerShape.of(method.getOutputType())));
            }
            return all;
        }
    }
}
