package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Status;

/** Answers calls of one request and one reply, each on a virtual thread that may wait for the cluster. */
final class Relay implements CallHandler {

    /** Finds the reply to a request. */
    @FunctionalInterface
    interface Answering {
        /** May block; ends early with {@link Refused} where nobody waits any more. */
        Bytes answer(Bytes request, Caller caller) throws Refused, InterruptedException;
    }

    /** Shorter replies are not followed until the client has taken them. */
    private static final int LONG_BYTES = 64 << 10;

    private final Budget budget;
    private final Answering answering;

    /** {@code budget} bounds what is under way at once. */
    Relay(Budget budget, Answering answering) {
        this.budget = budget;
        this.answering = answering;
    }

    @Override
    public CallReceiver start(Call call) {
        Caller caller = Caller.of(call);
        return new CallReceiver() {
            @Override
            public void message(Bytes request) {
                if (budget.take(request.length())) {
                    Thread.ofVirtual().name("relay").start(() -> answer(call, caller, request));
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

    private void answer(Call call, Caller caller, Bytes request) {
        Runnable outcome = () -> call.finish(Refused.FAILED); // stays where something is thrown that nobody expects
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

    /** Sends a reply that counts until the client has taken it. */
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
