package io.binnacle.rpc.flow;

import static io.binnacle.rpc.flow.Buffers.SMALL_BYTES;

import io.binnacle.rpc.Loop;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts one queue of output, and lets its next message wait for memory. A message that is produced as the client reads
 * it counts with all that it will queue again. Otherwise others would be admitted whenever its queue is low, and all
 * would then refill. Owned by the call's loop.
 */
public final class ResponseBuffer extends Buffer {

    /** What a producer queues at most: the transport's high-water mark, and the piece that passes it. */
    public static final int REFILL_BYTES_MAX = 320 << 10;

    /** A sender that had to wait may need this long to read its message again. It may also never come back. */
    private static final long CREDIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long queuedBytes;
    private long comingBytes;
    private long loadedBytes;
    private long heldBytes;
    private long creditBytes;
    private long backlogBytes;
    private long backlogTick; // when the backlog began
    private @Nullable Runnable again;
    private Loop.@Nullable Timer expiry;

    public ResponseBuffer(Buffers.Account account) {
        super(account, account.responses);
    }

    /** See {@link io.binnacle.rpc.Call#admits}. */
    public boolean admits(long bytes, Loop loop, Runnable again) {
        if (heldBytes + bytes < SMALL_BYTES || bytes <= creditBytes) return true;
        if (!waits()) {
            endCredit(); // or two that wait could each hold what the other needs
            if (acquire(bytes, loop, () -> resume(loop))) {
                account.ticker.admitted(this);
                return true;
            }
        }
        this.again = again;
        return false;
    }

    private void resume(Loop loop) {
        Runnable sender = again;
        again = null;
        if (sender != null) sender.run();
        if (creditBytes > 0 && expiry == null) expiry = loop.schedule(this::endCredit, CREDIT_NANOS);
    }

    private void endCredit() {
        if (expiry != null) expiry.cancel();
        expiry = null;
        if (creditBytes > 0) credit(0);
    }

    /** Call after each message has been handed over. What it has not used of its credit goes back. */
    public void sent() {
        if (expiry == null) endCredit(); // or else the credit may be for a message that is still being read
    }

    public long queuedBytes() {
        return queuedBytes;
    }

    /** A negative amount has been taken by the client. */
    public void queue(long more) {
        if (more < 0) moved();
        queuedBytes += more;
        count();
    }

    /** Call when the client has been sent a part of this queue. */
    public void moved() {
        if (backlogBytes > 0) account.moved(backlogTick);
    }

    /** Sets how much of the current message has yet to be produced, and what its producer holds meanwhile. */
    public void produce(long coming, long loaded) {
        comingBytes = coming;
        loadedBytes = loaded;
        count();
    }

    /** What waits for the client, unless that is too little to count. */
    public long backlogBytes() {
        return backlogBytes;
    }

    private void count() {
        long bytes = Math.max(queuedBytes, Math.min(queuedBytes + comingBytes, REFILL_BYTES_MAX)) + loadedBytes;
        long growth = Math.max(0, bytes - heldBytes);
        long uncovered = Math.max(0, growth - creditBytes);
        heldBytes = bytes;
        long backlog = bytes < SMALL_BYTES ? 0 : queuedBytes;
        if (backlogBytes == 0 && backlog > 0) backlogTick = account.tick();
        if (backlog != backlogBytes) account.awaits(0, backlog - backlogBytes);
        backlogBytes = backlog;
        credit(Math.max(0, creditBytes - growth));
        if (uncovered > 0 && heldBytes >= SMALL_BYTES) account.overdrew(uncovered);
    }

    @Override
    void credit(long bytes) {
        creditBytes = bytes;
        count(bytes == 0 && heldBytes < SMALL_BYTES ? 0 : heldBytes + bytes);
    }
}
