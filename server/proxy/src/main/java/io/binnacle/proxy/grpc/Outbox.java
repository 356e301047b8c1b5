package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;

/**
 * What is on its way to one client. Any thread hands messages over; a caller that sends many checks first whether there
 * is room, so that what gathers here stays close to its bound.
 */
final class Outbox {

    private static final int HANDED_BYTES_MAX = 1 << 20;

    private final Call call;
    // Guarded by this.
    private long handedBytes; // on their way to the loop
    private boolean writable = true;
    private boolean ended;

    Outbox(Call call) {
        this.call = call;
    }

    /** Sends a message; without effect once the call has ended. */
    void send(Bytes message) {
        synchronized (this) {
            if (ended) return;
            handedBytes += message.length();
        }
        call.loop().execute(() -> {
            call.send(message);
            sent(message.length(), call.writable());
        });
    }

    private synchronized void sent(int bytes, boolean more) {
        handedBytes -= bytes;
        writable = more;
        notifyAll();
    }

    /** The client takes more again. On the loop. */
    void drained() {
        sent(0, true);
    }

    /** Whether the client takes less than it is sent. */
    synchronized boolean full() {
        return !ended && (!writable || handedBytes > HANDED_BYTES_MAX);
    }

    /** Waits until there is room, or the call is over. */
    synchronized void awaitRoom() throws InterruptedException {
        while (full()) wait();
    }

    /** Ends the call after all that was sent. */
    void finish(Status status) {
        if (end()) call.loop().execute(() -> call.finish(status));
    }

    /** The client is gone, or the call is ended otherwise; whether that is news. */
    synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        notifyAll();
        return first;
    }
}
