package io.binnacle.rpc;

import java.util.concurrent.TimeUnit;

/**
 * Lets a call wait until the server's buffers {@linkplain Loop#hasRoomFor have room} for its next message. Owned by the
 * call's loop.
 */
public final class RoomWait {

    /** The least that a call holds which is not writable. */
    private static final int UNWRITABLE_BYTES = 64 << 10;

    private static final long LOOK_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    /** Thousands of calls may wait, so each looks less often as its wait grows. */
    private static final long LOOK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private final Call call;
    private Runnable resume = () -> {};
    private long wantedBytes;
    /** The largest message that has waited. A much smaller one of the same call does not restart its time. */
    private long refusedBytes;

    private boolean expected;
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
        return admits(bytes, false, then);
    }

    /** As {@link #admits(long, Runnable)}, for a response that the caller will {@linkplain Loop#expects expect}. */
    public boolean admitsExpected(long bytes, Runnable then) {
        return admits(bytes, true, then);
    }

    private boolean admits(long bytes, boolean isExpected, Runnable then) {
        if (bytes < Call.LARGE_BYTES) return true;
        expected = isExpected;
        wantedBytes = bytes;
        waiting = !isDue();
        if (!waiting) {
            if (bytes >= refusedBytes / 2) waitedNanos = refusedBytes = 0;
            return true;
        }
        refusedBytes = Math.max(refusedBytes, bytes);
        resume = then;
        if (!scheduled) lookLater();
        return false;
    }

    /** A message that would only queue behind the call's earlier ones counts as large, and gains nothing by waiting. */
    private boolean isDue() {
        if (call.ended()) return true;
        if (expected) return call.loop().hasRoomToExpect(wantedBytes, waitedNanos);
        return call.writable()
                ? call.loop().hasRoomFor(wantedBytes, waitedNanos)
                : call.loop().hasRoomFor(Math.max(wantedBytes, UNWRITABLE_BYTES), 0);
    }

    private void lookLater() {
        scheduled = true;
        long sinceNanos = call.loop().nanoTime();
        var unused = call.loop()
                .schedule(() -> look(sinceNanos), Math.clamp(waitedNanos / 8, LOOK_NANOS_MIN, LOOK_NANOS_MAX));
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
