package io.binnacle.member.serving.service;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.member.serving.admission.HeldCall;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the transport's unary call: validates the message, passes it to the handler, and observes completion so that
 * slow calls can be logged. Runs on the call's event loop.
 */
final class UnaryCall implements ForwardingCall, HeldCall {

    private final Services services;
    private final Call call;
    private final StrictWalk walk;
    private final Predicate<Bytes> onLearner;
    private final Services.Unary then;
    private final long beganNanos;
    private Bytes request = Bytes.EMPTY;
    /** Whether some member would decode the request's bytes differently. */
    private boolean ambiguous;
    /** The response, if it was sent in one piece. */
    private Bytes response = Bytes.EMPTY;

    private long responseBytes;
    private Reading reading = Reading.NOTHING;
    private boolean over;
    private @Nullable Runnable ending;
    private volatile boolean left;
    /** Whether the call's write has taken effect, so that no error may invite a repeat. */
    volatile boolean applied;

    /** The kind of read a call performs without going through the Raft log. */
    enum Reading {
        NOTHING,
        RANGE,
        TXN
    }

    UnaryCall(Services services, Call call, StrictWalk walk, Predicate<Bytes> onLearner, Services.Unary then) {
        this.services = services;
        this.call = call;
        this.walk = walk;
        this.onLearner = onLearner;
        this.then = then;
        this.beganNanos = call.loop().nanoTime();
    }

    @Override
    public long beganNanos() {
        return beganNanos;
    }

    @Override
    public void onEnd(Runnable listener) {
        Runnable earlier = ending;
        ending = earlier == null
                ? listener
                : () -> {
                    earlier.run();
                    listener.run();
                };
    }

    /** Tells those listeners now. */
    void tellEnd() {
        Runnable listener = ending;
        ending = null;
        if (listener != null) listener.run();
    }

    @Override
    public Bytes requestMessage() {
        return request;
    }

    /** The bytes to put in the log: the client's own, or a re-encoding if those are ambiguous. */
    Bytes loggable(Supplier<Bytes> reencoded) {
        return ambiguous ? reencoded.get() : request;
    }

    /** The response; empty before it is sent, after the call has ended, or if it was produced in chunks. */
    Bytes responseMessage() {
        return response;
    }

    long responseBytes() {
        return responseBytes;
    }

    /** Whether the client is still waiting. Thread-safe. */
    boolean wanted() {
        return !left;
    }

    /** Marks the start of a read, including any wait for the read barrier. */
    void reads(Reading what) {
        reading = what;
    }

    CallReceiver receiver() {
        return new Receiver(this);
    }

    private record Receiver(UnaryCall call) implements CallReceiver {

        @Override
        public void message(Bytes message) {
            call.begin(message);
        }

        @Override
        public void cancelled(Status why) {
            // a proposal cannot be withdrawn; the ended call ignores its outcome
            call.left = true;
            call.tellEnd();
        }
    }

    private void begin(Bytes message) {
        request = message;
        StrictWalk.Verdict verdict = walk.judge(message);
        if (verdict instanceof StrictWalk.Malformed(String reason)) {
            finish(RefusalStatus.unreadable(reason));
            return;
        }
        ambiguous = verdict instanceof StrictWalk.Reencode;
        services.identities().whenKnown(this, this::handle);
    }

    private void handle() {
        try {
            if (!services.admits(this, !services.isLearner() || onLearner.test(request), false)) return;
            then.handle(this, request);
        } catch (ProtoFormatException malformed) {
            finish(RefusalStatus.unreadable(malformed.getMessage()));
        }
    }

    @Override
    public Call delegate() {
        return call;
    }

    @Override
    public void send(Bytes message) {
        response = message;
        responseBytes = message.length();
        call.send(message);
    }

    @Override
    public void send(long length, MessageBody body) {
        responseBytes = length;
        call.send(length, body);
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        tellEnd();
        call.finish(status, trailers);
        if (over) return;
        over = true;
        long now = call.loop().nanoTime();
        long nanos = now - beganNanos;
        String error = status.code() == Code.OK ? null : status.message();
        switch (reading) {
            case NOTHING -> {}
            case RANGE -> services.member().applying().slow().ranged(request, error, nanos, response, responseBytes);
            case TXN -> services.member().applying().slow().readTxn(request, error, nanos, response, responseBytes);
        }
        services.ends().ended(this, status, nanos);
        services.traffic().ended(call, error != null, request.length(), responseBytes, now);
        response = Bytes.EMPTY; // the stream may outlive what the transport has accounted for
    }
}
