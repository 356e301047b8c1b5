package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.Call;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/** An upstream call to a member. One thread reads the responses; any thread may send or cancel. */
final class UpstreamCall {

    private final Call call;
    private final int sendBytesMax;

    UpstreamCall(Call call, int sendBytesMax) {
        this.call = call;
        this.sendBytesMax = sendBytesMax;
    }

    /**
     * Sends a message. Does nothing if the call has ended.
     *
     * @param last whether this is the final message
     * @throws Refused if the message is too large
     */
    void send(Bytes message, boolean last) throws Refused, InterruptedException {
        if (message.length() > sendBytesMax) {
            throw new Refused(
                    Code.RESOURCE_EXHAUSTED,
                    "trying to send message larger than max (" + message.length() + " vs. " + sendBytesMax + ")");
        }
        boolean whole = message.offset() == 0 && message.length() == message.array().length;
        byte[] bytes = whole ? message.array() : message.toByteArray();
        synchronized (this) { // serializes sends
            call.send(bytes, last);
        }
    }

    /** See {@link Call#nextLength}. */
    int nextLength() throws InterruptedException {
        return call.nextLength();
    }

    /** See {@link Call#widen}. */
    void widen(int bytes) {
        call.widen(bytes);
    }

    void halfClose() {
        call.halfClose();
    }

    /** Waits for the next message; null at the end. */
    @Nullable
    Bytes take() throws InterruptedException {
        byte[] message = call.take();
        return message == null ? null : Bytes.of(message);
    }

    /** The final status, available after the last message. */
    Status end() {
        io.binnacle.client.Status status = call.status();
        if (status == null) return new Status(Code.INTERNAL, "the call has not finished");
        return new Status(status.code(), status.description());
    }

    /** Whether the call ended before any member started processing it. */
    boolean untouched() {
        io.binnacle.client.Status status = call.status();
        return status != null && status.untouched();
    }

    void cancel() {
        call.cancel();
    }
}
