package io.binnacle.proxy.grpc;

import io.binnacle.base.Allowance;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.base.Threads;
import io.binnacle.proxy.grpc.ArrivingResponses.Claim;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.SlicedBody;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.Buffers;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles unary calls, each on a virtual thread that may block on the cluster. A response waits in the budget until
 * the server's buffers have room for it. If the budget is full too, a read drops its response and is repeated later.
 * A write cannot be repeated, so its call fails if its connection has no room either.
 *
 * @param budget limits the calls in flight, and the responses that wait or are being read
 * @param arriving limits the responses until their loop has taken them
 * @param repeatable whether a request may be made twice
 */
record Relay(Allowance budget, ArrivingResponses arriving, Predicate<Bytes> repeatable, Answering answering)
        implements CallHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    /** The fixed cost of a call, on top of its request. */
    private static final int CALL_BYTES = 16 << 10;
    /** The transport takes a longer response in pieces, and queues about this much of it. */
    private static final int QUEUED_BYTES_MAX = 320 << 10;

    /** Produces the response to a request. */
    @FunctionalInterface
    interface Answering {
        /** May block. Aborts with {@link Refused} if the caller stops waiting. */
        Bytes answer(Bytes request, CallContext caller) throws Refused, InterruptedException;
    }

    /** How far the responses to writes may fill the budget. The rest is for new requests. */
    static long writeBytesMax(Allowance budget) {
        return budget.max() / 8 * 7;
    }

    @Override
    public CallReceiver start(Call call) {
        return new Relayed(this, call);
    }

    /** One call. Apart from {@link #answer}, it runs on the call's loop. */
    private static final class Relayed implements CallReceiver {
        private final Relay relay;
        private final Call call;
        private @Nullable CallContext latest;

        Relayed(Relay relay, Call call) {
            this.relay = relay;
            this.call = call;
        }

        @Override
        public void message(Bytes request) {
            if (call.ended()) return;
            if (!relay.budget.tryTake(CALL_BYTES + request.length())) {
                call.finish(Refused.TOO_MANY);
                return;
            }
            Claim arrival = relay.arriving.new Claim();
            CallContext caller = CallContext.of(call, arrival);
            latest = caller;
            Threads.virtual("relay", LOG::error).start(() -> answer(request, caller, arrival));
        }

        @Override
        public void cancelled(Status why) {
            if (latest != null) latest.leave();
        }

        private void answer(Bytes request, CallContext caller, Claim arrival) {
            Runnable outcome = () -> call.finish(Refused.FAILED); // fallback for an unexpected exception
            try {
                Bytes response = relay.answering.answer(request, caller);
                outcome = () -> respond(request, response);
            } catch (Refused refused) {
                outcome = () -> call.finish(refused.status());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } finally {
                relay.budget.give(CALL_BYTES + request.length());
                handOver(arrival, outcome);
            }
        }

        /** The response keeps its room while it waits for the loop, or a slow loop would collect any number. */
        private void handOver(Claim arrival, Runnable outcome) {
            call.loop().execute(() -> {
                arrival.close();
                outcome.run();
            });
        }

        private void respond(Bytes request, Bytes response) {
            int bytes = response.length();
            if (bytes < Buffers.SMALL_BYTES) {
                call.reply(response);
            } else if (tryKeep(bytes, relay.budget.max() / 4 * 3)) { // clients that do not read leave room for others
                sendWhenThereIsRoom(response);
            } else if (relay.repeatable.test(request)) {
                if (call.admits(bytes, () -> message(request))) call.reply(response);
            } else if (tryKeep(bytes, writeBytesMax(relay.budget))) {
                sendWhenThereIsRoom(response);
            } else if (call.loop().hasBacklog()) {
                call.finish(Refused.NO_ROOM); // or the connection would be closed, with all of its responses
            } else {
                call.reply(response);
            }
        }

        /** Counts a response against the budget, unless that would then hold more than {@code usedMax}. */
        private boolean tryKeep(int bytes, long usedMax) {
            long heapBytes = HeapShares.arrayBytes(bytes);
            if (relay.budget.used() + heapBytes > usedMax) return false;
            relay.budget.take(heapBytes);
            return true;
        }

        /** The response counts against the budget until the transport has taken all of it. */
        private void sendWhenThereIsRoom(Bytes response) {
            int bytes = response.length();
            if (!call.admits(Math.min(bytes, QUEUED_BYTES_MAX), () -> sendWhenThereIsRoom(response))) return;
            call.send(bytes, new SlicedBody(response, 0, () -> relay.budget.give(HeapShares.arrayBytes(bytes))));
            call.finish(Status.OK);
        }
    }
}
