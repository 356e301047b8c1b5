package io.binnacle.member.replication.raftlog;

import io.binnacle.base.Check;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.core.RaftNode;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/** Reads entries back from disk through the log writer, and gives them to the core. Part of the consensus agent. */
public final class LogFetches {

    /** The result of a read. It is empty if the read could not be queued, or if the entries were {@code gone}. */
    private record Fetched(long low, EntrySlice entries, boolean gone) {}

    private final RaftNode raft;
    private final MemoryStorage log;
    private final LogWriter writer;
    private final KeptLog kept;
    private final Queue<Fetched> fetched = new MpscVarHandleArrayQueue<>(2 * LogWriter.READS_MAX);

    public LogFetches(RaftNode raft, MemoryStorage log, LogWriter writer, KeptLog kept) {
        this.raft = raft;
        this.log = log;
        this.writer = writer;
        this.kept = kept;
    }

    /** Begins a read. If it cannot be queued, the core retries. */
    public void begin(long low, long high, long maxBytes) {
        var read = new LogWriter.ReadTask(
                low, high, maxBytes, entries -> end(new Fetched(low, entries, entries.isEmpty())));
        if (!writer.offer(read)) end(new Fetched(low, EntrySlice.EMPTY, false));
    }

    private void end(Fetched result) {
        Check.that(fetched.offer(result), "the log returned more fetch results than requested");
    }

    /** Passes on the reads that have ended, and returns their number. */
    public int deliver() {
        int work = 0;
        for (Fetched next = fetched.poll(); next != null; next = fetched.poll()) {
            if (next.entries().isEmpty()) {
                log.fetchFailed(next.low());
            } else {
                log.supply(next.low(), next.entries());
            }
            if (next.gone() && next.low() >= log.firstIndex()) kept.lost(); // or it was trimmed meanwhile
            work++;
        }
        if (work > 0) raft.storageFetched();
        return work;
    }
}
