package io.binnacle.rpc;

import java.util.concurrent.TimeUnit;

/**
 * Lets a stream wait until the server's buffers {@linkplain Loop#hasRoomFor have room} for its next message. Owned by
 * the call's loop.
 */
public final class RoomWait {

    /** Smaller messages fit the memory that each connection and stream has to itself. */
    private static final int WAITING_BYTES_MIN = 2048;

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Other traffic could keep the buffers full for good. After this long, the message is sent all the same. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Call call;
    private final Runnable resume;
    private long wantedBytes;
    private boolean waiting;
    private boolean scheduled;
    /** Grows only during a wait, so a message that is never offered again does not use up the next one's time. */
    private long waitedNanos;

    /** {@code resume} runs after {@link #admits} has refused, once it is worth asking again. */
    public RoomWait(Call call, Runnable resume) {
        this.call = call;
        this.resume = resume;
    }

    /** Whether a message of this size should be sent now. */
    public boolean admits(long bytes) {
        if (bytes < WAITING_BYTES_MIN) return true;
        wantedBytes = bytes;
        if (isDue()) {
            waiting = false;
            waitedNanos = 0;
            return true;
        }
        waiting = true;
        if (!scheduled) lookLater();
        return false;
    }

    private boolean isDue() {
        return call.loop().hasRoomFor(wantedBytes) || waitedNanos > WAIT_NANOS_MAX;
    }

    private void lookLater() {
        scheduled = true;
        long sinceNanos = call.loop().nanoTime();
        var unused = call.loop().schedule(() -> look(sinceNanos), LOOK_NANOS);
    }

    private void look(long sinceNanos) {
        scheduled = false;
        if (call.ended()) return;
        if (waiting) waitedNanos += call.loop().nanoTime() - sinceNanos;
        if (!waiting || isDue()) {
            resume.run();
        } else {
            lookLater();
        }
    }
}
