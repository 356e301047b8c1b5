package io.binnacle.member.service;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.util.function.Predicate;

/**
 * A unary call: judges its message, hands it over, and stands for the transport's call meanwhile, so that its end is
 * seen and a slow one is told of. On the call's loop.
 */
final class UnaryCall implements ForwardingCall {

    private final Services services;
    private final Call call;
    private final StrictWalk walk;
    private final Predicate<Bytes> onLearner;
    private final Services.Unary then;
    private final long beganNanos;
    private Bytes request = Bytes.EMPTY;
    /** The answer where it was sent in one piece. */
    private Bytes response = Bytes.EMPTY;

    private long responseBytes;
    private Reading reading = Reading.NOTHING;
    private boolean over;
    private volatile boolean left;

    /** What a call reads without the log. */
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

    /** The client's message. */
    Bytes requestMessage() {
        return request;
    }

    /** The answer; empty where there is none yet, or one that was not made as a whole. */
    Bytes responseMessage() {
        return response;
    }

    /** The length of the answer. */
    long responseBytes() {
        return responseBytes;
    }

    /** Whether the client still waits. For any thread. */
    boolean wanted() {
        return !left;
    }

    /** The call reads from now on, the wait for the others included. */
    void reads(Reading what) {
        reading = what;
    }

    /** What the transport tells. */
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
            // what is in the log cannot be taken back; its outcome goes to an ended call, which is without effect
            call.left = true;
        }
    }

    private void begin(Bytes message) {
        request = message;
        if (walk.judge(message) instanceof StrictWalk.Malformed(String reason)) {
            finish(Services.unreadable(reason));
            return;
        }
        services.identities().whenKnown(call, this::handle);
    }

    private void handle() {
        try {
            if (!services.admits(this, !services.isLearner() || onLearner.test(request), false)) return;
            then.handle(this, request);
        } catch (ProtoFormatException malformed) {
            finish(Services.unreadable(malformed.getMessage()));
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
        call.finish(status, trailers);
        if (over) return;
        over = true;
        long nanos = call.loop().nanoTime() - beganNanos;
        String error = status.code() == Code.OK ? null : status.message();
        switch (reading) {
            case NOTHING -> {}
            case RANGE -> services.member().slow().ranged(request, error, nanos, response, responseBytes);
            case TXN -> services.member().slow().readTxn(request, error, nanos, response, responseBytes);
        }
        services.ends().ended(this, status, nanos);
    }
}
