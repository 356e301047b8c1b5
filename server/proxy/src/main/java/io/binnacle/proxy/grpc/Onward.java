package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.client.Call;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/** A call to a member. One thread takes the replies; any may send or cancel. */
final class Onward {

    private final Call call;
    private final int sendBytesMax;

    Onward(Call call, int sendBytesMax) {
        this.call = call;
        this.sendBytesMax = sendBytesMax;
    }

    /**
     * Sends a message; nothing happens where the call is over.
     *
     * @param last whether no other follows
     * @throws Refused if it is too long
     */
    void send(Bytes message, boolean last) throws Refused, InterruptedException {
        if (message.length() > sendBytesMax) {
            throw new Refused(
                    Code.RESOURCE_EXHAUSTED,
                    "trying to send message larger than max (" + message.length() + " vs. " + sendBytesMax + ")");
        }
        boolean whole = message.offset() == 0 && message.length() == message.array().length;
        byte[] bytes = whole ? message.array() : message.toByteArray();
        synchronized (this) { // one message after the other
            call.send(bytes, last);
        }
    }

    /** Nothing more will be sent. */
    void halfClose() {
        call.halfClose();
    }

    /** Waits for the next message; null at the end. */
    @Nullable
    Bytes take() throws InterruptedException {
        byte[] message = call.take();
        return message == null ? null : Bytes.of(message);
    }

    /** How it ended, once there is no longer a message. */
    Status end() {
        io.binnacle.client.Status status = call.status();
        if (status == null) return new Status(Code.INTERNAL, "the call goes on");
        return new Status(Code.valueOf(status.code().name()), status.description());
    }

    /** Whether no member has begun with it. */
    boolean untouched() {
        io.binnacle.client.Status status = call.status();
        return status != null && status.untouched();
    }

    void cancel() {
        call.cancel();
    }
}
