package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles unary calls, each on a virtual thread that may block on the cluster. */
final class Relay implements CallHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    /** Produces the response to a request. */
    @FunctionalInterface
    interface Answering {
        /** May block. Aborts with {@link Refused} if the caller stops waiting. */
        Bytes answer(Bytes request, CallContext caller) throws Refused, InterruptedException;
    }

    /** Smaller responses do not count against the budget while the client reads them. */
    private static final int LONG_BYTES = 64 << 10;

    private final Budget budget;
    private final Answering answering;

    /** {@code budget} limits the calls in flight. */
    Relay(Budget budget, Answering answering) {
        this.budget = budget;
        this.answering = answering;
    }

    @Override
    public CallReceiver start(Call call) {
        CallContext caller = CallContext.of(call);
        return new CallReceiver() {
            @Override
            public void message(Bytes request) {
                if (budget.take(request.length())) {
                    Threads.virtual("relay", LOG::error).start(() -> answer(call, caller, request));
                } else {
                    call.finish(Refused.TOO_MANY);
                }
            }

            @Override
            public void cancelled(Status why) {
                caller.leave();
            }
        };
    }

    private void answer(Call call, CallContext caller, Bytes request) {
        Runnable outcome = () -> call.finish(Refused.FAILED); // fallback for an unexpected exception
        try {
            Bytes reply = answering.answer(request, caller);
            if (reply.length() < LONG_BYTES) {
                outcome = () -> call.reply(reply);
            } else if (budget.take(reply.length())) {
                outcome = () -> send(call, reply);
            } else {
                outcome = () -> call.finish(Refused.TOO_MANY);
            }
        } catch (Refused refused) {
            outcome = () -> call.finish(refused.status());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            budget.release(request.length());
            call.loop().execute(outcome);
        }
    }

    /** Sends a response that counts against the budget until the client has read it. */
    private void send(Call call, Bytes reply) {
        call.send(reply.length(), new MessageBody() {
            private int sent;

            @Override
            public Bytes next(int maxBytes) {
                int from = sent;
                sent = Math.min(reply.length(), from + maxBytes);
                return reply.slice(from, sent);
            }

            @Override
            public void close() {
                budget.release(reply.length());
            }
        });
        call.finish(Status.OK);
    }
}
