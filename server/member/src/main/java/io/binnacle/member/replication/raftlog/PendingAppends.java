package io.binnacle.member.replication.raftlog;

import io.binnacle.base.Check;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.raft.Message;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The batches that consensus has given to the log writer and not yet taken back. They stay in memory for as long as the
 * disk needs, so both their number and their size are bounded. Part of the consensus agent.
 */
public final class PendingAppends {

    private final LogWriter writer;
    private final MemberLimits limits;
    private final Queue<Message> stored;
    private int batches;
    private long bytes;

    public PendingAppends(LogWriter writer, MemberLimits limits) {
        this.writer = writer;
        this.limits = limits;
        this.stored = new MpscVarHandleArrayQueue<>(limits.logBatches());
    }

    /** Whether all batches were taken back. */
    public boolean isEmpty() {
        return batches == 0;
    }

    /** Whether no further batch may be submitted. */
    public boolean isFull() {
        return batches >= limits.logBatches() || bytes >= limits.logBytes();
    }

    /** Queues a batch. Check {@link #isFull} first. */
    public void submit(Message batch) {
        Check.that(writer.offer(batch), "the log writer's queue is full");
        batches++;
        bytes += batch.entries().encodedBytes();
    }

    /** Reports that a batch is durable. Log writer only. */
    public void stored(Message batch) {
        Check.that(stored.offer(batch), "the log returned more batches than were submitted");
    }

    /** The oldest batch that has become durable, or null. */
    @Nullable
    public Message nextStored() {
        Message batch = stored.poll();
        if (batch == null) return null;
        batches--;
        bytes -= batch.entries().encodedBytes();
        return batch;
    }
}
