package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** A call whose client consumes a large response at the test's pace, on a loop whose clock the test controls. */
final class SlowClient extends TestCall {

    private final CallReceiver receiver;
    private @Nullable MessageBody body;
    private long left;
    final ByteArrayOutputStream taken = new ByteArrayOutputStream();

    /** Starts a call. */
    SlowClient(RpcMethod method, Bytes request) {
        receiver = method.handler().start(this);
        receiver.message(request);
    }

    /** Simulates a client disconnect. */
    void leave() {
        status = Status.OK;
        receiver.cancelled(Status.OK);
        if (body != null) body.close();
    }

    /** Consumes the given number of bytes, or all that remain if fewer. */
    void take(long bytes) {
        for (long wanted = Math.min(bytes, left); wanted > 0; ) {
            Bytes piece = java.util.Objects.requireNonNull(body).next((int) Math.min(wanted, 1 << 16));
            taken.writeBytes(piece.toByteArray());
            wanted -= piece.length();
            left -= piece.length();
        }
    }

    /** Whether the response has started. */
    boolean answered() {
        return body != null || taken.size() > 0;
    }

    @Override
    public void send(Bytes message) {
        if (!ended()) taken.writeBytes(message.toByteArray());
    }

    @Override
    public void send(long length, MessageBody source) {
        body = source;
        left = length;
    }
}
