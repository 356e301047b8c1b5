package io.binnacle.member.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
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

    /** Receives the response or error of a unary call. */
    interface Answered<T> {
        void answered(T response);

        /** Called with the target service's error status. */
        void refused(Status why);
    }

    /** A callback for fire-and-forget calls. */
    static <T> Answered<T> unheard() {
        return new Answered<>() {
            @Override
            public void answered(T response) {
                // the response is not needed
            }

            @Override
            public void refused(Status why) {
                // lease expiry eventually removes anything left behind
            }
        };
    }

    /** Makes a unary call. Call on the event loop of {@code outer}, where {@code then} also runs. */
    <T> void unary(Call outer, String method, Message request, Parser<T> response, Answered<T> then) {
        InnerCall call = new InnerCall(outer, method, new InnerCall.Listener() {
            private Bytes answer = Bytes.EMPTY;

            @Override
            public void message(Bytes message) {
                answer = message;
            }

            @Override
            public void ended(Status status) {
                if (status.code() != Code.OK) {
                    then.refused(status);
                    return;
                }
                try {
                    then.answered(response.parseFrom(answer.asByteBuffer()));
                } catch (InvalidProtocolBufferException impossible) {
                    throw new IllegalStateException("cannot parse a locally built response", impossible);
                }
            }
        });
        CallReceiver receiver = start(call, method);
        if (!call.ended()) receiver.message(Bytes.of(request.toByteArray()));
    }

    /** An open stream, confined to its outer call's event loop. */
    static final class InnerStream {
        private final InnerCall call;
        private final CallReceiver receiver;

        private InnerStream(InnerCall call, CallReceiver receiver) {
            this.call = call;
            this.receiver = receiver;
        }

        /** Cancels the stream. No further callbacks run. */
        void cancel() {
            if (call.cancel()) receiver.cancelled(RefusalStatus.CONTEXT_CANCELED);
        }
    }

    /**
     * Opens a stream with one request. {@code messages} receives the responses, and {@code ended} the final status
     * unless the stream is cancelled.
     */
    InnerStream stream(Call outer, String method, Message request, Consumer<Bytes> messages, Consumer<Status> ended) {
        InnerCall call = new InnerCall(outer, method, new InnerCall.Listener() {
            @Override
            public void message(Bytes message) {
                messages.accept(message);
            }

            @Override
            public void ended(Status status) {
                ended.accept(status);
            }
        });
        CallReceiver receiver = start(call, method);
        InnerStream stream = new InnerStream(call, receiver);
        Bytes first = Bytes.of(request.toByteArray());
        outer.loop()
                .execute(
                        () -> { // deferred until the caller has the stream handle
                            if (!call.ended()) receiver.message(first);
                        });
        return stream;
    }

    private CallReceiver start(InnerCall call, String method) {
        return Check.present(methods.get(method)).handler().start(call);
    }
}
