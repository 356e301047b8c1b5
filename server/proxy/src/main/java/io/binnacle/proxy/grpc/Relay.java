package io.binnacle.proxy.grpc;

import io.binnacle.base.Allowance;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Intake;
import io.binnacle.rpc.RoomWait;
import io.binnacle.rpc.SlicedBody;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles unary calls, each on a virtual thread that may block on the cluster. A response waits in the budget until
 * the server's buffers have room for it. If the budget is full too, a read drops its response and is repeated later.
 *
 * @param budget limits the calls in flight, and the responses that wait or are being read
 * @param intake paces the requests, if they are writes
 * @param repeatable whether a request may be made twice
 */
record Relay(Allowance budget, @Nullable Intake intake, boolean repeatable, Answering answering)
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

    @Override
    public CallReceiver start(Call call) {
        return new Relayed(this, call, CallContext.of(call), new RoomWait(call));
    }

    /** A long array takes whole regions of the collector, which are at least a MiB, and so up to twice its length. */
    private static long heapBytes(int length) {
        return length < 500_000 ? length : 2L * length;
    }

    /** One call. Apart from {@link #answer}, it runs on the call's loop. */
    private record Relayed(Relay relay, Call call, CallContext caller, RoomWait room) implements CallReceiver {

        @Override
        public void message(Bytes request) {
            if (call.ended()) return;
            if (!relay.budget.tryTake(CALL_BYTES + request.length())) {
                call.finish(Refused.TOO_MANY);
                return;
            }
            if (relay.intake != null) relay.intake.hold(request.length());
            Threads.virtual("relay", LOG::error).start(() -> answer(request));
        }

        @Override
        public void cancelled(Status why) {
            caller.leave();
        }

        private void answer(Bytes request) {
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
                if (relay.intake != null) relay.intake.release(request.length());
                call.loop().execute(outcome);
            }
        }

        private void respond(Bytes request, Bytes response) {
            Allowance budget = relay.budget;
            int bytes = response.length();
            // The last quarter is for requests, so that clients that do not read keep no others out.
            if (bytes >= Call.LARGE_BYTES && budget.used() + heapBytes(bytes) <= budget.max() / 4 * 3) {
                budget.take(heapBytes(bytes));
                sendWhenThereIsRoom(response);
            } else if (!relay.repeatable || room.admits(bytes, () -> message(request))) {
                call.reply(response);
            }
        }

        /** The response counts against the budget until the transport has taken all of it. */
        private void sendWhenThereIsRoom(Bytes response) {
            int bytes = response.length();
            if (!room.admits(Math.min(bytes, QUEUED_BYTES_MAX), () -> sendWhenThereIsRoom(response))) return;
            call.send(bytes, new SlicedBody(response, 0, () -> relay.budget.give(heapBytes(bytes))));
            call.finish(Status.OK);
        }
    }
}
