package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.util.function.Consumer;

/** An in-process call made on behalf of another call, on that call's event loop. Responses go to a listener. */
final class InnerCall implements ForwardingCall {

    private static final int PIECE_BYTES = 1 << 16;

    private final Call outer;
    private final String method;
    private final Consumer<Bytes> onMessage;
    /** Called after all messages, unless the call was cancelled. */
    private final Consumer<Status> onEnd;

    private boolean ended;

    InnerCall(Call outer, String method, Consumer<Bytes> onMessage, Consumer<Status> onEnd) {
        this.outer = outer;
        this.method = method;
        this.onMessage = onMessage;
        this.onEnd = onEnd;
    }

    /** Ends the call without notifying the listener. Returns false if it had already ended. */
    boolean cancel() {
        if (ended) return false;
        ended = true;
        trace().ends();
        return true;
    }

    @Override
    public Call delegate() {
        return outer;
    }

    @Override
    public String path() {
        return "/" + method;
    }

    @Override
    public void responseHeaders(Metadata headers) {
        // headers are unused
    }

    @Override
    public void sendHeaders() {
        // as above
    }

    @Override
    public void send(Bytes message) {
        if (!ended) onMessage.accept(message);
    }

    @Override
    public void send(long length, MessageBody body) {
        try (body) {
            if (ended) return;
            // small: services only request a key or two from each other
            byte[] whole = new byte[Math.toIntExact(length)];
            int at = 0;
            while (at < whole.length) {
                Bytes piece = body.next(Math.min(PIECE_BYTES, whole.length - at));
                System.arraycopy(piece.toByteArray(), 0, whole, at, piece.length());
                at += piece.length();
            }
            onMessage.accept(Bytes.of(whole));
        }
    }

    @Override
    public boolean writable() {
        return true; // the listener applies no backpressure
    }

    @Override
    public void request(int messages) {
        // the initial request is the only one
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        if (cancel()) onEnd.accept(status);
    }

    @Override
    public boolean ended() {
        return ended;
    }
}
