package io.binnacle.prove.wire;

import com.google.protobuf.Parser;
import io.binnacle.prove.process.Waiting;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call in progress. One thread sends and one receives; gRPC's own threads fill the receive queue. */
public final class OpenCall {
    private static final int AHEAD = 64; // messages prefetched; the queue holds them plus the final status

    private final ClientCall<byte[], byte[]> call;
    private final BlockingQueue<Outcome> arrived = new ArrayBlockingQueue<>(2 * AHEAD);
    private final Deque<Outcome> unread = new ArrayDeque<>();
    private Outcome.@Nullable End end; // once received, returned by every later receive

    private OpenCall(ClientCall<byte[], byte[]> call) {
        this.call = call;
    }

    static OpenCall start(ClientCall<byte[], byte[]> call, Metadata headers, Consumer<byte[]> witness) {
        OpenCall open = new OpenCall(call);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        witness.accept(message);
                        open.arrived.add(new Outcome.Message(message));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        String text = status.getDescription();
                        open.arrived.add(new Outcome.End(code(status).value(), text == null ? "" : text));
                    }
                },
                headers);
        call.request(AHEAD);
        return open;
    }

    /**
     * Maps a connection closed mid-call to "unavailable", as in every other client. This library reports "unknown" if
     * it cannot tell why the connection closed.
     */
    private static Status.Code code(Status status) {
        return status.getCause() instanceof ClosedChannelException ? Status.Code.UNAVAILABLE : status.getCode();
    }

    public void send(byte[] message) {
        call.sendMessage(message);
    }

    /** Signals that no more messages will be sent. */
    public void halfClose() {
        call.halfClose();
    }

    /** Cancels from the client's side. */
    public void cancel() {
        call.cancel("context canceled", null); // same text as the recorded client
    }

    /** Puts back what was received, so that it comes next. */
    public void unread(Outcome outcome) {
        unread.push(outcome);
    }

    /** Returns the next message, and fails if the call ends or stays silent instead. */
    public <T> T message(Parser<T> parser, Duration most) {
        Outcome next = receive(most);
        if (next instanceof Outcome.Message message) return message.as(parser);
        throw new IllegalStateException("no response: " + next);
    }

    /** Returns the next message or the final status, or silence on timeout. */
    public Outcome receive(Duration most) {
        if (!unread.isEmpty()) return unread.pop();
        if (end != null) return end;
        Outcome next;
        try {
            next = arrived.poll(most.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
        if (next instanceof Outcome.End last) {
            end = last;
        } else if (next != null) {
            call.request(1);
        }
        return next == null ? new Outcome.Silence() : next;
    }
}
