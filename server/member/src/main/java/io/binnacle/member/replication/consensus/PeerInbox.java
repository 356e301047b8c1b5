package io.binnacle.member.replication.consensus;

import io.binnacle.base.Check;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.snapshots.SnapshotInstall;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Queues peer messages and transport reports for the consensus agent.
 *
 * <p>Forwarded proposals wait here for as long as there is no leader. So they have a queue and a budget of their own,
 * and never keep out the messages that elect one. Those are taken in every turn, and only the appends among them count
 * against a budget. Appends go to followers and proposals to leaders, so both budgets are full only for a moment.
 */
public final class PeerInbox implements TransportInbox {

    /** The outcome of sending a snapshot. */
    record SnapshotReport(long to, boolean delivered) {}

    /** The entry data in one queue. A single message may exceed the limit. */
    private record QueuedBytes(long bytesMax, AtomicLong queued) {
        /** Counts the bytes even if they do not fit, and returns whether they do. */
        boolean take(long bytes) {
            long now = queued.addAndGet(bytes);
            return now <= bytesMax || now == bytes;
        }
    }

    static final int PROPOSALS_MAX = 4096;
    private static final int MESSAGES_MAX = 4096;
    /** Callers dial again and again, so those beyond this number are dropped. */
    private static final int CALLERS_MAX = 64;

    private final long self;
    private final LongPredicate removed;
    private final Waker waker;
    private final LongConsumer selfRemoved;
    private final SnapshotInstall install;
    private final StandbyGate gate;
    private final Queue<Message> messages = new MpscVarHandleArrayQueue<>(MESSAGES_MAX);
    private final Queue<Message> proposals = new MpscVarHandleArrayQueue<>(PROPOSALS_MAX);
    private final Queue<DiallingPeer> callers = new MpscVarHandleArrayQueue<>(CALLERS_MAX);
    /** One report per transfer, so there are few. None may be dropped, because the core waits for each. */
    private final Queue<SnapshotReport> snapshots = new ConcurrentLinkedQueue<>();

    private final Set<Long> unreachable = ConcurrentHashMap.newKeySet(); // at most one for each member
    private final QueuedBytes appendBytes;
    private final QueuedBytes proposalBytes;

    /**
     * Creates a member's inbox.
     *
     * @param removed tests whether an id was removed from the cluster
     * @param waker wakes the consensus agent
     * @param selfRemoved called when a peer reports that this member was removed
     * @param install notified of incoming databases
     */
    public PeerInbox(
            long self,
            MemberLimits limits,
            LongPredicate removed,
            Waker waker,
            LongConsumer selfRemoved,
            SnapshotInstall install,
            StandbyGate gate) {
        this.self = self;
        this.appendBytes = new QueuedBytes(limits.inboxBytes(), new AtomicLong());
        this.proposalBytes = new QueuedBytes(limits.forwardedBytes(), new AtomicLong());
        this.removed = removed;
        this.waker = waker;
        this.selfRemoved = selfRemoved;
        this.install = install;
        this.gate = gate;
    }

    @Override
    public boolean received(Message message) {
        if (message.to() != self || removed.test(message.from())) return false;
        long size = sizeOf(message);
        boolean fits = size == 0 || budgetOf(message).take(size);
        boolean taken = fits && (message.type() == MessageType.PROP ? proposals : messages).offer(message);
        if (!taken) release(message);
        waker.wake();
        return taken;
    }

    private QueuedBytes budgetOf(Message message) {
        return message.type() == MessageType.PROP ? proposalBytes : appendBytes;
    }

    /** A read index request or response has an entry too, but of a few bytes. */
    private static long sizeOf(Message message) {
        boolean counts = message.type() == MessageType.PROP || message.type() == MessageType.APP;
        return counts ? message.entries().dataBytes() : 0;
    }

    @Override
    public void called(DiallingPeer caller) {
        if (callers.offer(caller)) waker.wake();
    }

    @Override
    public void arrived(long index, Path file) {
        install.arrived(index, file);
    }

    @Override
    public void unreachable(long id) {
        if (unreachable.add(id)) waker.wake();
    }

    @Override
    public void snapshotSent(long id, boolean delivered) {
        snapshots.add(new SnapshotReport(id, delivered));
        waker.wake();
    }

    @Override
    public StandbyGate gate() {
        return gate;
    }

    @Override
    public boolean removed(long id) {
        return removed.test(id);
    }

    @Override
    public void refusedAsRemoved(long by) {
        selfRemoved.accept(by);
    }

    // Called by the consensus agent.

    @Nullable
    DiallingPeer nextCaller() {
        return callers.poll();
    }

    /** The next non-proposal message, or null if there is none. */
    @Nullable
    Message nextMessage() {
        return taken(messages.poll());
    }

    /** The next forwarded proposal, or null if there is none. */
    @Nullable
    Message nextProposal() {
        return taken(proposals.poll());
    }

    boolean hasProposals() {
        return !proposals.isEmpty();
    }

    @Nullable
    SnapshotReport nextSnapshotReport() {
        return snapshots.poll();
    }

    /** The next member reported unreachable, or 0 if there is none. */
    long nextUnreachable() {
        if (unreachable.isEmpty()) return 0;
        Long id = unreachable.iterator().next();
        unreachable.remove(id);
        return id;
    }

    private @Nullable Message taken(@Nullable Message message) {
        if (message != null) release(message);
        return message;
    }

    private void release(Message message) {
        long size = sizeOf(message);
        if (size == 0) return;
        Check.that(budgetOf(message).queued().addAndGet(-size) >= 0, "a message left a budget that it never entered");
    }
}
