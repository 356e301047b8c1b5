package io.binnacle.proxy.grpc;

import static io.binnacle.client.Call.PACED_WINDOW_BYTES;

import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.base.Threads;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.Buffers;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one unary call, on a virtual thread that may block on the cluster. A member's budget counts it from its
 * {@link Admission} until the transport has room for the response. Apart from {@link #answer}, it runs on the call's
 * loop.
 */
final class Relay implements CallReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    /** These wait for another client's call, which must not wait for their permits. */
    private static final Set<String> QUEUEING = Set.of("/v3lockpb.Lock/Lock", "/v3electionpb.Election/Campaign");

    /** Produces the response to a request. */
    @FunctionalInterface
    interface Answering {
        /** May block. Aborts with {@link Refused} if the caller stops waiting. */
        Bytes answer(Bytes request, CallContext caller) throws Refused, InterruptedException;
    }

    private final BiFunction<Bytes, CallContext, @Nullable Bytes> cached;
    private final Answering answering;
    private final Call call;
    private @Nullable CallContext latest;

    private Relay(BiFunction<Bytes, CallContext, @Nullable Bytes> cached, Answering answering, Call call) {
        this.cached = cached;
        this.answering = answering;
        this.call = call;
    }

    static CallHandler of(Answering answering) {
        return of((request, caller) -> null, answering);
    }

    /** A response that {@code cached} finds is sent from the loop, which saves it two changes of thread. */
    static CallHandler of(BiFunction<Bytes, CallContext, @Nullable Bytes> cached, Answering answering) {
        return call -> new Relay(cached, answering, call);
    }

    @Override
    public void message(Bytes request) {
        if (call.ended()) return;
        boolean small = request.length() < Buffers.SMALL_BYTES;
        // The request may be copied for a namespace, and a window of the response arrives unasked.
        long bytes = 2 * HeapShares.arrayBytes(request.length()) + PACED_WINDOW_BYTES;
        if (small && QUEUEING.contains(call.path())) bytes = 0;
        Admission admission = new Admission(call::remoteAddress, bytes, () -> {
            if (!small) call.loop().execute(call::releaseRequest);
        });
        CallContext caller = CallContext.of(call, admission);
        latest = caller;
        Bytes known = cached.apply(request, caller);
        if (known == null) {
            Threads.virtual("relay", LOG::error).start(() -> answer(request, caller, admission));
        } else {
            reply(request, known, admission);
        }
    }

    @Override
    public void cancelled(Status why) {
        if (latest != null) latest.leave();
    }

    private void answer(Bytes request, CallContext caller, Admission admission) {
        Runnable outcome = () -> fail(Refused.FAILED, admission); // fallback for an unexpected exception
        try {
            Bytes response = answering.answer(request, caller);
            outcome = () -> reply(request, response, admission);
        } catch (Refused refused) {
            outcome = () -> fail(refused.status(), admission);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            call.loop().execute(outcome);
        }
    }

    private void fail(Status status, Admission admission) {
        admission.close();
        call.finish(status);
    }

    /** A response from the proxy's own memory has no permit, so it is looked up again rather than kept. */
    private void reply(Bytes request, Bytes response, Admission admission) {
        Runnable again = admission.hasChosen() ? () -> reply(request, response, admission) : () -> message(request);
        if (!call.admits(response.length(), again)) return;
        admission.close();
        call.reply(response);
    }
}
