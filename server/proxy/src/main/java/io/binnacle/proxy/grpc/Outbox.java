package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing messages for one client. Any thread may send; a caller that sends many must check for space first so that
 * the backlog stays near its limit. A member's message keeps its permit until the transport has room for it.
 */
final class Outbox {

    private static final int HANDED_BYTES_MAX = 1 << 20;

    private record Message(
            Bytes shared,
            UnaryOperator<Bytes> copy,
            @Nullable Permit permit) {}

    private final Call call;
    // Owned by the call's loop.
    private final ArrayDeque<Message> waiting = new ArrayDeque<>(0);
    private @Nullable Runnable emptied;

    // Guarded by this.
    private long handedBytes; // queued for the event loop
    private boolean writable = true;
    private boolean ended;

    Outbox(Call call) {
        this.call = call;
    }

    /** Sends a message. Does nothing once the call has ended. */
    void send(Bytes message) {
        send(message, UnaryOperator.identity(), null);
    }

    /** Sends this client's copy of a message that many get. It is made once the server's buffers have room for it. */
    void send(Bytes message, UnaryOperator<Bytes> copy, @Nullable Permit permit) {
        synchronized (this) {
            if (ended) return;
            handedBytes += message.length();
        }
        if (permit != null) permit.retain();
        call.loop().execute(() -> {
            waiting.add(new Message(message, copy, permit));
            sendWaiting();
        });
    }

    private void sendWaiting() {
        while (!waiting.isEmpty() && call.admits(waiting.element().shared().length(), this::sendWaiting)) {
            Message next = waiting.remove();
            if (next.permit() != null) next.permit().close();
            call.send(next.copy().apply(next.shared()));
            sent(next.shared().length(), call.writable());
        }
        Runnable then = emptied;
        if (then == null || !waiting.isEmpty()) return;
        emptied = null;
        then.run();
    }

    /** Asks for the client's next message once no response waits here, since each may add one. Call on the loop. */
    void requestNext() {
        if (waiting.isEmpty()) {
            call.request(1);
        } else if (emptied == null) {
            emptied = () -> call.request(1);
        }
    }

    /** The address of the client's connection. */
    String client() {
        return call.remoteAddress();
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

    /** Blocks until there is space or the call ends. Returns false if that takes longer than given. */
    synchronized boolean awaitRoom(long nanosMax) throws InterruptedException {
        for (long began = System.nanoTime(); full(); ) {
            long left = nanosMax - (System.nanoTime() - began);
            if (left <= 0) return false;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Finishes the call after all queued messages. */
    void finish(Status status) {
        if (!end()) return;
        call.loop().execute(() -> {
            emptied = () -> call.finish(status);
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
