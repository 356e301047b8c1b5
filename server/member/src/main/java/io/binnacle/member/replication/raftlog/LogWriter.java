package io.binnacle.member.replication.raftlog;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.Backend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.transport.http.RaftMessages;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.Wal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Makes log records durable. All queued batches share one write and one sync, and the core and the database are
 * notified only afterwards (thesis §10.2.1). Runs on the thread that {@link LogHandoff} chooses.
 */
public final class LogWriter {

    /** Maximum queued reads of entry ranges. */
    static final int READS_MAX = 16;

    /** A snapshot whose database is already durable. */
    public record SnapshotTask(Snapshot snapshot, Runnable done) {}

    /** The consensus agent, as the writer's thread may use it. */
    public interface Owner {
        /** Takes a batch that has become durable. */
        void stored(Message batch);

        /** The first entry that another member may still need. */
        long firstKeptIndex();
    }

    /** Entries to be read back. */
    record ReadTask(long low, long high, long maxBytes, Consumer<EntrySlice> then) {}

    private final Wal wal;
    private final SnapFiles snapFiles;
    private final MemberCounts counts;
    private final Clock clock;
    private final Backend backend;
    private final Queue<Message> batches;
    private final Queue<SnapshotTask> snapshots = new MpscVarHandleArrayQueue<>(16);
    private final Queue<ReadTask> reads = new SpscVarHandleArrayQueue<>(READS_MAX);
    private final List<Message> turn = new ArrayList<>();
    private final Owner owner;
    private long newestSnapshot;
    /** Stays set if a turn throws. Nothing may be written or acknowledged after that. */
    private boolean interrupted;

    private volatile long syncs;
    /** The committed entries up to this index are on disk. */
    private volatile long durableIndex;
    /** A commit index that must not stay buffered; -1 for none. Written by the consensus agent. */
    private volatile long commitToSync = -1;

    /** Takes the index of the log's latest snapshot, {@code newestSnapshot}, and the capacity of the batch queue. */
    public LogWriter(
            Wal wal,
            Backend backend,
            SnapFiles snapFiles,
            long newestSnapshot,
            MemberCounts counts,
            Clock clock,
            int batchesMax,
            Owner owner) {
        this.owner = owner;
        this.backend = backend;
        this.batches = new SpscVarHandleArrayQueue<>(batchesMax);
        this.wal = wal;
        this.counts = counts;
        this.clock = clock;
        this.newestSnapshot = newestSnapshot;
        this.snapFiles = snapFiles;
    }

    /** Queues a batch. Returns false if the queue is full. Consensus agent only. */
    boolean offer(Message batch) {
        return batches.offer(batch);
    }

    /** Makes the next batch durable even if this commit index is all it has. Offer no other until it is stored. */
    public void syncCommit(long commit) {
        commitToSync = commit;
    }

    /** Whether anything is queued. Thread-safe. */
    boolean hasWork() {
        return !batches.isEmpty() || !snapshots.isEmpty() || !reads.isEmpty();
    }

    boolean hasBatches() {
        return turn.isEmpty() && !batches.isEmpty();
    }

    /** Queues a snapshot. Returns false if the queue is full. Thread-safe. */
    public boolean offer(SnapshotTask task) {
        return snapshots.offer(task);
    }

    /** Queues a read of entries. Returns false if the queue is full. Consensus agent only. */
    boolean offer(ReadTask task) {
        return reads.offer(task);
    }

    /** The number of log syncs for entries, terms or votes. */
    public long syncs() {
        return syncs;
    }

    /** The index up to which the log on disk has the committed entries. Thread-safe. */
    public long durableIndex() {
        return durableIndex;
    }

    /** Records that the log on disk has the committed entries up to this index, so that the database may follow. */
    public void reached(long commit) {
        durableIndex = commit;
        backend.commitUpTo(commit);
    }

    /** The first half of a turn: makes all queued batches durable. */
    int write() throws IOException {
        interrupted = true;
        for (Message batch = batches.poll(); batch != null; batch = batches.poll()) {
            if (batch.snapshot() != null) {
                receive(batch, batch.snapshot());
            } else {
                wal.append(stateOf(batch), RaftMessages.toWire(batch.entries()));
            }
            turn.add(batch);
        }
        if (wal.mustSync()) { // a commit index update alone usually stays buffered
            wal.flush();
            long done = syncs + 1; // there is one writer at a time
            syncs = done;
        }
        if (turn.getLast().commit() == commitToSync) wal.persist();
        interrupted = false;
        return turn.size();
    }

    /** The second half: acknowledges those batches, then saves snapshots and reads entries back. */
    int report() throws IOException {
        int work = turn.size();
        acknowledge();
        interrupted = true;
        for (SnapshotTask task = snapshots.poll(); task != null; task = snapshots.poll()) {
            save(task);
            work++;
        }
        for (ReadTask task = reads.poll(); task != null; task = reads.poll()) {
            read(task);
            work++;
        }
        interrupted = false;
        return work;
    }

    /** A batch never commits an entry that a later batch brings. */
    private void acknowledge() {
        long commit = durableIndex;
        for (Message batch : turn) {
            commit = Math.max(commit, batch.commit());
            owner.stored(batch);
        }
        turn.clear();
        if (commit > durableIndex) reached(commit);
    }

    /** Writes what is queued, unless a turn has failed, so that the database can keep all that was applied. */
    void close() throws IOException {
        try (wal) {
            if (interrupted) return;
            acknowledge();
            if (hasBatches()) write();
            acknowledge();
        }
    }

    /**
     * Stores a snapshot from another member, whose database is already durable under its index. The snapshot record is
     * written before the hard state that commits it: a log whose commit index exceeds its contents cannot be opened,
     * whereas an uncommitted record is ignored.
     */
    private void receive(Message batch, Snapshot received) throws IOException {
        wal.persist();
        wal.snapshot(writeFile(received));
        wal.append(stateOf(batch), RaftMessages.toWire(batch.entries()));
        wal.persist();
        newestSnapshot = received.index();
        wal.release(received.index());
        // Keep any older received database, since it may be about to be installed. The next local snapshot deletes it.
    }

    /**
     * With the database durable, persists the hard state, the snapshot file and the log
     * record in that order, then releases old segments.
     */
    private void save(SnapshotTask task) throws IOException {
        long index = task.snapshot().index();
        // superseded by a received snapshot; the newest record must come last
        if (index <= newestSnapshot) {
            task.done().run();
            return;
        }
        newestSnapshot = index;
        wal.persist();
        wal.snapshot(writeFile(task.snapshot()));
        wal.release(Math.min(index, owner.firstKeptIndex()));
        snapFiles.deleteDatabasesBelow(index);
        task.done().run();
    }

    /** Writes a snapshot's file, and returns its record for the log. */
    private WalSnapshot writeFile(Snapshot snapshot) throws IOException {
        var wire = RaftMessages.toWire(snapshot);
        long began = clock.nanoTime();
        Bytes content = SnapFiles.content(wire);
        counts.snapEncodings.observeNanos(clock.nanoTime() - began);
        snapFiles.write(snapshot.term(), snapshot.index(), content);
        counts.snapSaves.observeNanos(clock.nanoTime() - began);
        return new WalSnapshot(
                snapshot.index(), snapshot.term(), wire.metadata().confState());
    }

    /**
     * Reads back entries that are no longer in memory and passes them to consensus through {@code then}, on this
     * agent's thread.
     */
    private void read(ReadTask task) throws IOException {
        task.then().accept(entriesOf(wal.read(task.low(), task.high(), task.maxBytes())));
    }

    /** The message's own fields carry term, vote and commit; all are zero if none changed. */
    private static @Nullable HardState stateOf(Message batch) {
        if (batch.term() == 0 && batch.vote() == 0 && batch.commit() == 0) return null;
        return new HardState(batch.term(), batch.vote(), batch.commit());
    }

    /** Converts WAL records to Raft entries. */
    public static EntrySlice entriesOf(List<Entry> records) {
        EntryType[] types = EntryType.values();
        io.binnacle.raft.Entry[] entries = new io.binnacle.raft.Entry[records.size()];
        for (int at = 0; at < entries.length; at++) {
            Entry record = records.get(at);
            entries[at] = new io.binnacle.raft.Entry(
                    types[record.type()], record.typeSet(), record.term(), record.index(), record.data());
        }
        return EntrySlice.of(entries);
    }
}
