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
 * Calls that a service makes to the other services of its own member in the name of its caller: with the caller's
 * metadata, hence rights, and on the caller's loop. All checks are those of the service that is called.
 */
final class InnerCalls {

    private final Map<String, RpcMethod> methods = new HashMap<>();

    /** Calls may go to these methods. */
    InnerCalls(List<RpcMethod> methods) {
        for (RpcMethod method : methods) this.methods.put(method.service() + "/" + method.method(), method);
    }

    /** Takes the end of a unary call: its answer, or why there is none. */
    interface Answered<T> {
        /** The answer. */
        void answered(T response);

        /** Why there is none, in the service's own words. */
        void refused(Status why);
    }

    /** For calls whose end nobody waits for. */
    static <T> Answered<T> unheard() {
        return new Answered<>() {
            @Override
            public void answered(T response) {
                // nobody asked
            }

            @Override
            public void refused(Status why) {
                // the lease ends in time what could not be cleaned up
            }
        };
    }

    /** Makes a unary call; on the loop of {@code outer}, where {@code then} is called too. */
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
                    throw new IllegalStateException("an answer of our own", impossible);
                }
            }
        });
        CallReceiver receiver = start(call, method);
        if (!call.ended()) receiver.message(Bytes.of(request.toByteArray()));
    }

    /** A stream under way; on the loop of its outer call. */
    static final class InnerStream {
        private final InnerCall call;
        private final CallReceiver receiver;

        private InnerStream(InnerCall call, CallReceiver receiver) {
            this.call = call;
            this.receiver = receiver;
        }

        /** Leaves the stream; nothing is heard of it any more. */
        void cancel() {
            if (call.cancel()) receiver.cancelled(new Status(Code.CANCELLED, "context canceled"));
        }
    }

    /**
     * Opens a stream with one request; {@code messages} hears what comes, {@code ended} the end unless it is cancelled.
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
                        () -> { // not before the caller has the stream in hand
                            if (!call.ended()) receiver.message(first);
                        });
        return stream;
    }

    private CallReceiver start(InnerCall call, String method) {
        return Check.present(methods.get(method)).handler().start(call);
    }
}
