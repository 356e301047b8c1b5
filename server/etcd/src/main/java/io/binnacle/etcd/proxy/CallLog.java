package io.binnacle.etcd.proxy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.base.Bytes;
import io.binnacle.jsonapi.MessageJson;
import io.binnacle.proxy.grpc.GrpcProxy;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.TappedReceiver;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every RPC message except the content of auth messages, which contain passwords. Safe to use from any event loop.
 */
final class CallLog {

    private static final Logger LOG = LoggerFactory.getLogger(CallLog.class);
    private static final String SECRET_SERVICE = "etcdserverpb.Auth";

    private CallLog() {}

    /** Wraps the methods so that each message is logged. */
    static List<RpcMethod> of(List<RpcMethod> methods) {
        return methods.stream().map(CallLog::of).toList();
    }

    private static RpcMethod of(RpcMethod method) {
        MethodDescriptor described = GrpcProxy.described(method);
        return method.handledBy(call -> {
            LoggedCall logged = new LoggedCall(call, method, described.getOutputType());
            Consumer<Bytes> received = message -> log(
                    "received payload logged as grpc.request.content field",
                    "grpc.request.content",
                    method,
                    call,
                    described.getInputType(),
                    message);
            return new TappedReceiver(method.handler().start(logged), received, unused -> {});
        });
    }

    private static void log(String text, String field, RpcMethod method, Call call, Descriptor type, Bytes message) {
        LOG.atInfo()
                .addKeyValue(
                        field, method.service().equals(SECRET_SERVICE) ? "not shown" : MessageJson.of(type, message))
                .addKeyValue("grpc.service", method.service())
                .addKeyValue("grpc.method", method.method())
                .addKeyValue("peer.address", call.remoteAddress())
                .log(text);
    }

    private record LoggedCall(Call delegate, RpcMethod rpc, Descriptor type) implements ForwardingCall {

        @Override
        public void send(Bytes message) {
            log(
                    "returned response payload logged as grpc.response.content field",
                    "grpc.response.content",
                    rpc,
                    delegate,
                    type,
                    message);
            delegate.send(message);
        }

        @Override
        public void send(long length, MessageBody body) {
            LOG.atInfo()
                    .addKeyValue("grpc.response.bytes", length)
                    .addKeyValue("grpc.service", rpc.service())
                    .addKeyValue("grpc.method", rpc.method())
                    .addKeyValue("peer.address", remoteAddress())
                    .log("returned a large response");
            delegate.send(length, body);
        }
    }
}
