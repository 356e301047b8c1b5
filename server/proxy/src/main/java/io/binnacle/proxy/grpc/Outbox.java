package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;

/**
 * Outgoing messages for one client. Any thread may send; a caller that sends many must check for space first so that
 * the backlog stays near its limit.
 */
final class Outbox {

    private static final int HANDED_BYTES_MAX = 1 << 20;

    private final Call call;
    // Guarded by this.
    private long handedBytes; // queued for the event loop
    private boolean writable = true;
    private boolean ended;

    Outbox(Call call) {
        this.call = call;
    }

    /** Sends a message. Does nothing once the call has ended. */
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

    /** Called on the event loop when the call becomes writable again. */
    void drained() {
        sent(0, true);
    }

    /** Whether the client is failing to keep up. */
    synchronized boolean full() {
        return !ended && (!writable || handedBytes > HANDED_BYTES_MAX);
    }

    /** Blocks until there is space or the call ends. */
    synchronized void awaitRoom() throws InterruptedException {
        while (full()) wait();
    }

    /** Finishes the call after all queued messages. */
    void finish(Status status) {
        if (end()) call.loop().execute(() -> call.finish(status));
    }

    /** Marks the call as ended, by a disconnect or otherwise. Returns true the first time. */
    synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        notifyAll();
        return first;
    }
}
