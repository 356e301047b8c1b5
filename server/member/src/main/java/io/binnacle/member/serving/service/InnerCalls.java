package io.binnacle.member.serving.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets a service call the member's other services on behalf of its caller: with the caller's metadata, and therefore
 * permissions, and on the caller's event loop. The target service performs all checks.
 */
final class InnerCalls {

    private final Map<String, RpcMethod> methods = new HashMap<>();

    /** Takes the methods that may be called. */
    InnerCalls(List<RpcMethod> methods) {
        for (RpcMethod method : methods) this.methods.put(method.service() + "/" + method.method(), method);
    }

    /** Parses a response of this member. */
    static <T> T parse(Bytes response, Parser<T> parser) {
        try {
            return parser.parseFrom(response.asByteBuffer());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("cannot parse a locally built response", impossible);
        }
    }

    /** Makes a unary call that removes a key. A failure is ignored: the key's lease eventually expires. */
    void cleanUp(Call outer, String method, Message request) {
        unary(outer, method, request, response -> {}, why -> {});
    }

    /** Makes a unary call. Call on the event loop of {@code outer}, where the callbacks also run. */
    void unary(Call outer, String method, Message request, Consumer<Bytes> then, Consumer<Status> refused) {
        Bytes[] response = {Bytes.EMPTY};
        InnerCall call = new InnerCall(outer, method, message -> response[0] = message, status -> {
            if (status.ok()) {
                then.accept(response[0]);
            } else {
                refused.accept(status);
            }
        });
        CallReceiver receiver = start(call, method);
        if (!call.ended()) receiver.message(Bytes.of(request.toByteArray()));
    }

    /**
     * Opens a stream with one request. {@code messages} receives the responses, and {@code ended} the final status
     * unless the stream is cancelled.
     *
     * @return cancels the stream, on the event loop of {@code outer}. No further callbacks run
     */
    Runnable stream(Call outer, String method, Message request, Consumer<Bytes> messages, Consumer<Status> ended) {
        InnerCall call = new InnerCall(outer, method, messages, ended);
        CallReceiver receiver = start(call, method);
        Bytes first = Bytes.of(request.toByteArray());
        outer.loop()
                .execute(
                        () -> { // deferred until the caller has the stream handle
                            if (!call.ended()) receiver.message(first);
                        });
        return () -> {
            if (call.cancel()) receiver.cancelled(RefusalStatus.CONTEXT_CANCELED);
        };
    }

    private CallReceiver start(InnerCall call, String method) {
        return Check.present(methods.get(method)).handler().start(call);
    }
}
