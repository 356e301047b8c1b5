package io.binnacle.mvcc.watch;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.watch.Watcher.State;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Delivers one stream's responses to its client. While the sink is writable, responses are sent immediately; otherwise
 * the transport buffers a limited number ({@link WatchLimits#waitingResponses}). Confined to the shard's loop.
 */
final class FlowControl {

    private final WatchSink sink;
    private final WatchLimits limits;
    /** Sent since the sink was last seen writable. */
    private int waitingResponses;

    private long waitingBytes;
    private boolean awaitsMemory;
    /** The response being sent in chunks. */
    private @Nullable LongAnswer longAnswer;
    /**
     * Replies held until the long response ends. A client request that was already solicited can still arrive
     * meanwhile.
     */
    private final ArrayDeque<Bytes> held = new ArrayDeque<>();

    FlowControl(WatchSink sink, WatchLimits limits) {
        this.sink = sink;
        this.limits = limits;
    }

    /** Whether the client or the transport's buffer can accept another event response. */
    boolean room() {
        return longAnswer == null && !awaitsMemory && hasRoom();
    }

    /** The same for a response of this size. One write can have more watchers than memory has room for its copies. */
    boolean roomFor(long bytes) {
        return room() && hasMemoryFor(bytes);
    }

    /**
     * The same for a response that a catch-up round has read, and that would otherwise be read again. A round begins
     * while there is room, so the stream may hold {@link WatchLimits#readBytes} beyond its limit.
     */
    boolean takesRead(long bytes) {
        boolean fits = hasRoom() || waitingBytes < limits.waitingBytes() + limits.readBytes();
        return longAnswer == null && !awaitsMemory && fits && hasMemoryFor(bytes);
    }

    private boolean hasMemoryFor(long bytes) {
        awaitsMemory = !sink.hasMemoryFor(bytes);
        return !awaitsMemory;
    }

    /** Whether the last response was put off because the member's buffers are full. */
    boolean awaitsMemory() {
        return awaitsMemory;
    }

    /** Call when the sink says that the stream may go on. */
    void resumed() {
        awaitsMemory = false;
    }

    /** Whether another reply to a request can be accepted. */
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

    /** Whether a single message is being sent in chunks, which nothing else may interleave with. */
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

    /** Starts a long response, which requires {@link #takesRead}. {@link #goOn} sends the rest. */
    void send(LongAnswer answer) {
        longAnswer = answer;
        if (!answer.watcher.fragment) sink.send(answer);
    }

    /** The response being sent in chunks, or null if there is none. */
    @Nullable
    LongAnswer longAnswer() {
        return longAnswer;
    }

    /** Whether the long response's next fragment can be built. */
    boolean takesFragment() {
        return longAnswer != null && longAnswer.watcher.fragment && sink.writable();
    }

    /** Continues the long response, sending one fragment if it is fragmented. Returns whether it has ended. */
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
