package io.binnacle.member.replication.consensus;

import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.raftlog.KeptLog;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.health.Health;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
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
 * Sends snapshots to members that need entries no longer in the log. A requested snapshot is taken at the applied index
 * at the time the database is pinned. Non-blocking. Part of the consensus agent.
 */
final class SnapshotTransfers {

    /** Maximum concurrent transfers with an open checkpoint; each pins pages of the file. */
    static final int OPEN_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfers.class);

    /** A snapshot message and its pinned database, which is null if pinning failed. */
    private record Prepared(Message message, @Nullable Checkpoint checkpoint) {}

    private final RaftNode raft;
    private final ApplyLoop apply;
    private final Transport transport;
    private final SlowReceivers receivers;
    private final Clock clock;
    private final Waker waker;
    private final MemberCounts counts;
    private final KeptLog kept;
    private final Health health;
    private final Queue<Prepared> prepared = new ConcurrentLinkedQueue<>(); // bounded by the open transfers
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean closed;
    /** The core's term, for the threads that read a database. */
    private volatile long term;

    SnapshotTransfers(ConsensusContext context, SlowReceivers receivers, KeptLog kept) {
        this.health = context.health();
        this.counts = context.ends().counts();
        this.raft = context.raft();
        this.apply = context.apply();
        this.transport = context.transport();
        this.receivers = receivers;
        this.clock = context.world().clock();
        this.waker = context.world().coreWaker();
        this.kept = kept;
    }

    /** Handles the core's request to send a member a snapshot. */
    void begin(Message wanted) {
        if (open.get() == OPEN_MAX || (receivers.learnersWait() && isLearner(wanted.to()))) {
            raft.reportSnapshot(wanted.to(), false); // the core will probe the member and retry
            return;
        }
        open.incrementAndGet();
        kept.wanted(wanted.to());
        if (apply.execute(() -> pin(wanted))) return;
        open.decrementAndGet();
        ended(wanted.to(), false);
    }

    private boolean isLearner(long id) {
        return raft.confState().learners().contains(id);
    }

    /** Runs on the apply agent, between entries. */
    private void pin(Message wanted) {
        if (health.isSuspect()
                || !apply.databaseIsThere()) { // the latter: it is ahead of the index the snapshot would claim
            offer(new Prepared(wanted, null));
            return;
        }
        Snapshot snapshot = apply.position().snapshot();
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
        if (open.get() > 0) term = raft.term();
        receivers.poll(apply);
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
        KeptLog.Latecomer receiver = kept.sending(to, checkpoint.lengthBytes());
        SnapshotSource database = receivers.lend(checkpoint, checkpoint::close, Member.hex(to), isLearner(to));
        transport.sendSnapshot(
                next.message(), new Pinned(database, receiver, next.message().term()));
    }

    /** Called when the transport finishes a transfer. */
    void ended(long to, boolean delivered) {
        kept.ended(to, delivered);
        raft.reportSnapshot(to, delivered);
    }

    /** On shutdown, releases the checkpoints not yet passed to the transport. */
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

    /** The number of checkpoints that are pinned or about to be. */
    int open() {
        return open.get();
    }

    /** A database on its way to a peer, which ends once it is of no use to that peer. */
    private final class Pinned implements SnapshotSource {
        private final SnapshotSource database;
        private final KeptLog.Latecomer receiver;
        private final long sentTerm;
        private final long beganNanos = clock.nanoTime();
        private final AtomicBoolean over = new AtomicBoolean();

        Pinned(SnapshotSource database, KeptLog.Latecomer receiver, long sentTerm) {
            this.database = database;
            this.receiver = receiver;
            this.sentTerm = sentTerm;
        }

        @Override
        public long length() {
            return database.length();
        }

        @Override
        public void read(long offset, ByteBuffer target) throws IOException {
            if (term > sentTerm) throw new IOException("the term has ended, so the receiver would ignore it");
            if (receiver.outgrown()) {
                throw new IOException("writes during the transfer exceeded the size of a new snapshot");
            }
            database.read(offset, target);
        }

        @Override
        public void close() {
            if (!over.compareAndSet(false, true)) return;
            database.close();
            open.decrementAndGet();
            counts.snapshots.observeNanos(clock.nanoTime() - beganNanos);
        }
    }
}
