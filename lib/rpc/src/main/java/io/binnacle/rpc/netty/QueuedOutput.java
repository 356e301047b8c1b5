package io.binnacle.rpc.netty;

/**
 * Counts one queue of output against its connection. A message that is produced as the client reads it counts with all
 * that it will queue again. Otherwise others would be admitted whenever its queue is low, and all would then refill.
 * Owned by the connection's loop.
 */
final class QueuedOutput {
    /** The high-water mark, and the piece that passes it. */
    private static final int REFILL_BYTES_MAX = RpcConfig.QUEUE_BYTES_HIGH + (64 << 10);

    private final BufferBudget.Account account;
    private long queuedBytes;
    private long comingBytes;
    private long countedBytes;

    QueuedOutput(BufferBudget.Account account) {
        this.account = account;
    }

    long bytes() {
        return queuedBytes;
    }

    /** A negative amount has been taken by the client. */
    void add(long more) {
        queuedBytes += more;
        if (more < 0) account.progressed();
        count();
    }

    /** Sets how much of the current message has yet to be produced. */
    void coming(long bytes) {
        comingBytes = bytes;
        count();
    }

    private void count() {
        long now = Math.max(queuedBytes, Math.min(queuedBytes + comingBytes, REFILL_BYTES_MAX));
        long more = now - countedBytes;
        countedBytes = now;
        if (more != 0) account.add(more);
    }
}
