package io.binnacle.rpc;

import java.util.concurrent.TimeUnit;

/**
 * Lets a call wait until the server's buffers {@linkplain Loop#hasRoomFor have room} for its next message. Owned by the
 * call's loop.
 */
public final class RoomWait {

    /** Smaller messages fit the memory that each connection and stream has to itself. */
    private static final int WAITING_BYTES_MIN = 2048;

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** After this long a message is overdue, and no longer gives way to smaller ones. They could come for ever. */
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Call call;
    private Runnable resume = () -> {};
    private long wantedBytes;
    private boolean waiting;
    private boolean scheduled;
    /** Grows only during a wait, so a message that is never offered again does not use up the next one's time. */
    private long waitedNanos;

    public RoomWait(Call call) {
        this.call = call;
    }

    /**
     * Whether a message of this size should be sent now. If not, {@code then} runs once it is worth asking again, or
     * once the call has ended.
     */
    public boolean admits(long bytes, Runnable then) {
        if (bytes < WAITING_BYTES_MIN) return true;
        wantedBytes = bytes;
        waiting = !isDue();
        if (!waiting) {
            waitedNanos = 0;
            return true;
        }
        resume = then;
        if (!scheduled) lookLater();
        return false;
    }

    /** A message that would only queue behind the call's earlier ones is never overdue. */
    private boolean isDue() {
        return call.ended() || call.loop().hasRoomFor(wantedBytes, waitedNanos > OVERDUE_NANOS && call.writable());
    }

    private void lookLater() {
        scheduled = true;
        long sinceNanos = call.loop().nanoTime();
        var unused = call.loop().schedule(() -> look(sinceNanos), LOOK_NANOS);
    }

    private void look(long sinceNanos) {
        scheduled = false;
        if (waiting) waitedNanos += call.loop().nanoTime() - sinceNanos;
        if (!waiting || isDue()) {
            resume.run();
        } else {
            lookLater();
        }
    }
}
