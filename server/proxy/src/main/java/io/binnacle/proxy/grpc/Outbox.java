package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import java.util.ArrayDeque;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing messages for one client. Any thread may send; a caller that sends many must check for space first so that
 * the backlog stays near its limit.
 */
final class Outbox {

    private static final int HANDED_BYTES_MAX = 1 << 20;

    private record Message(Bytes shared, UnaryOperator<Bytes> copy) {}

    private final Call call;
    // Owned by the call's loop.
    private final ArrayDeque<Message> waiting = new ArrayDeque<>(0);
    private @Nullable Status last;

    // Guarded by this.
    private long handedBytes; // queued for the event loop
    private boolean writable = true;
    private boolean ended;

    Outbox(Call call) {
        this.call = call;
    }

    /** Sends a message. Does nothing once the call has ended. */
    void send(Bytes message) {
        send(message, UnaryOperator.identity());
    }

    /** Sends this client's copy of a message that many get. It is made once the server's buffers have room for it. */
    void send(Bytes message, UnaryOperator<Bytes> copy) {
        synchronized (this) {
            if (ended) return;
            handedBytes += message.length();
        }
        call.loop().execute(() -> {
            waiting.add(new Message(message, copy));
            sendWaiting();
        });
    }

    private void sendWaiting() {
        while (!waiting.isEmpty() && call.admits(waiting.element().shared().length(), this::sendWaiting)) {
            Message next = waiting.remove();
            call.send(next.copy().apply(next.shared()));
            sent(next.shared().length(), call.writable());
        }
        if (waiting.isEmpty() && last != null) call.finish(last);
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
        if (!end()) return;
        call.loop().execute(() -> {
            last = status;
            sendWaiting();
        });
    }

    /** Marks the call as ended, by a disconnect or otherwise. Returns true the first time. */
    synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        notifyAll();
        return first;
    }
}
