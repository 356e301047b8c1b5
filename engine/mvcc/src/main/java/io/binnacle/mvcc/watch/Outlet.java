package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.watch.Watcher.State;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The way of one stream's answers to its client. While the sink is writable, they go out at once. When it is not, the
 * transport takes a bounded number more ({@link WatchLimits#waitingResponses}). For the shard's loop.
 */
final class Outlet {

    private final WatchSink sink;
    private final WatchLimits limits;
    /** Sent since the sink was last seen writable. */
    private int waitingResponses;

    private long waitingBytes;
    /** What is sent piece by piece. */
    private @Nullable LongAnswer longAnswer;
    /** Answers to requests that have to wait for its end: a request that was asked for before may still come. */
    private final ArrayDeque<Bytes> held = new ArrayDeque<>();

    Outlet(WatchSink sink, WatchLimits limits) {
        this.sink = sink;
        this.limits = limits;
    }

    /** Whether the client, or the transport for it, takes one more answer with events. */
    boolean room() {
        return longAnswer == null && hasRoom();
    }

    /** Whether it takes one more answer to a request. */
    boolean takesAnswers() {
        return !isPulled() && hasRoom();
    }

    private boolean hasRoom() {
        if (sink.writable()) {
            waitingResponses = 0;
            waitingBytes = 0;
            return true;
        }
        return waitingResponses < limits.waitingResponses() && waitingBytes < limits.waitingBytes();
    }

    /** Whether a single message is being sent piece by piece, between which nothing else can be. */
    private boolean isPulled() {
        return longAnswer != null && !longAnswer.watcher.fragment;
    }

    void send(Bytes message) {
        if (isPulled()) {
            held.add(message);
            return;
        }
        waitingResponses++;
        waitingBytes += message.length();
        sink.send(message);
    }

    /** Begins with an answer for which there is {@link #room}; {@link #goOn} does the rest. */
    void send(LongAnswer answer) {
        longAnswer = answer;
        if (!answer.watcher.fragment) sink.send(answer);
    }

    /** What is being sent piece by piece; null if nothing is. */
    @Nullable
    LongAnswer longAnswer() {
        return longAnswer;
    }

    /** Whether the long answer's next fragment can be made now. */
    boolean takesFragment() {
        return longAnswer != null && longAnswer.watcher.fragment && sink.writable();
    }

    /** Goes on with the long answer, by one fragment if it comes in those; whether that was the end of it. */
    boolean goOn(LongAnswer answer) {
        if (takesFragment() && !answer.watcher.is(State.ENDED)) {
            Bytes fragment = answer.fragment(limits.fragmentBytes());
            if (!fragment.isEmpty()) send(fragment);
        }
        if (!answer.isOver() && !(answer.watcher.fragment && answer.watcher.is(State.ENDED))) return false;
        longAnswer = null;
        for (Bytes message = held.poll(); message != null; message = held.poll()) send(message);
        return true;
    }
}
