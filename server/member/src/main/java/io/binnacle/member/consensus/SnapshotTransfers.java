package io.binnacle.member.consensus;

import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotMeta;
import io.binnacle.raft.core.RaftNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots on their way to members that need entries that are gone. What the core asks for is sent as of the entry
 * that is applied when the database can be pinned; nothing here waits. A part of the consensus agent.
 */
final class SnapshotTransfers {

    /** Transfers at a time whose database is not closed yet; each holds back pages of the file. */
    static final int OPEN_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfers.class);

    /** A pinned database, or none where it could not be had, for a message that waits for it. */
    private record Prepared(Message message, @Nullable Checkpoint checkpoint) {}

    private final RaftNode raft;
    private final ApplyLoop apply;
    private final Transport transport;
    private final Clock clock;
    private final Waker waker;
    private final MemberCounts counts;
    private final KeptLog kept;
    private final Queue<Prepared> prepared = new ConcurrentLinkedQueue<>(); // no more than are open
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean closed;

    SnapshotTransfers(
            RaftNode raft,
            ApplyLoop apply,
            Transport transport,
            Clock clock,
            Waker waker,
            MemberCounts counts,
            KeptLog kept) {
        this.counts = counts;
        this.raft = raft;
        this.apply = apply;
        this.transport = transport;
        this.clock = clock;
        this.waker = waker;
        this.kept = kept;
    }

    /** The core wants a member to have a snapshot. */
    void begin(Message wanted) {
        if (open.get() == OPEN_MAX) {
            raft.reportSnapshot(wanted.to(), false); // it is probed again and asked for again
            return;
        }
        open.incrementAndGet();
        kept.wanted(wanted.to());
        if (apply.execute(() -> pin(wanted))) return;
        open.decrementAndGet();
        ended(wanted.to(), false);
    }

    /** On the apply agent, between two entries. */
    private void pin(Message wanted) {
        if (!apply.databaseIsThere()) { // its state is that of a later entry than the snapshot would name
            offer(new Prepared(wanted, null));
            return;
        }
        ApplyLoop.Position at = apply.position();
        Bytes document = StartState.document(at.members());
        Snapshot snapshot =
                new Snapshot(new SnapshotMeta(StartState.confStateOf(at.members()), at.index(), at.term()), document);
        Message message = Message.install(wanted.to(), wanted.from(), wanted.term(), snapshot);
        Checkpoint checkpoint = apply.checkpoint();
        checkpoint.onSettled(() -> {
            boolean ready = checkpoint.state() == Checkpoint.State.READY;
            if (!ready) checkpoint.close();
            offer(new Prepared(message, ready ? checkpoint : null));
        });
    }

    private void offer(Prepared next) {
        prepared.add(next);
        if (closed) closePrepared();
        waker.wake();
    }

    int doWork() {
        int work = 0;
        for (Prepared next = prepared.poll(); next != null; next = prepared.poll()) {
            send(next);
            work++;
        }
        return work;
    }

    private void send(Prepared next) {
        Checkpoint checkpoint = next.checkpoint();
        long to = next.message().to();
        if (checkpoint == null) {
            open.decrementAndGet();
            ended(to, false);
            return;
        }
        Snapshot snapshot = Check.present(next.message().snapshot());
        LOG.atInfo()
                .addKeyValue("snapshot-index", snapshot.index())
                .addKeyValue("remote-peer-id", Member.hex(to))
                .addKeyValue("bytes", checkpoint.lengthBytes())
                .log("sending database snapshot");
        transport.sendSnapshot(next.message(), new Pinned(checkpoint, kept.sending(to, checkpoint.lengthBytes())));
    }

    /** The transport is through with one. */
    void ended(long to, boolean delivered) {
        kept.ended(to, delivered);
        raft.reportSnapshot(to, delivered);
    }

    /** Gives back what the transport has not got: the member stops. */
    void close() {
        closed = true;
        closePrepared();
    }

    private void closePrepared() {
        for (Prepared next = prepared.poll(); next != null; next = prepared.poll()) {
            if (next.checkpoint() != null) next.checkpoint().close();
            open.decrementAndGet();
        }
    }

    /** How many databases are held or about to be. */
    int open() {
        return open.get();
    }

    /** The database of a checkpoint. */
    private final class Pinned implements SnapshotSource {
        private final Checkpoint checkpoint;
        private final KeptLog.Latecomer receiver;
        private final long beganNanos = clock.nanoTime();
        private final AtomicBoolean over = new AtomicBoolean();

        Pinned(Checkpoint checkpoint, KeptLog.Latecomer receiver) {
            this.checkpoint = checkpoint;
            this.receiver = receiver;
        }

        @Override
        public long length() {
            return checkpoint.lengthBytes();
        }

        @Override
        public void read(long offset, ByteBuffer target) throws IOException {
            if (receiver.outgrown()) {
                throw new IOException("more was written meanwhile than another snapshot would take");
            }
            checkpoint.copyTo(offset, target);
        }

        @Override
        public void close() {
            if (!over.compareAndSet(false, true)) return;
            checkpoint.close();
            open.decrementAndGet();
            counts.snapshots.observeNanos(clock.nanoTime() - beganNanos);
        }
    }
}
