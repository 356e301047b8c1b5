package io.binnacle.member.replication.consensus;

import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.applyloop.PendingCalls;
import io.binnacle.member.replication.applyloop.Proposal;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.replication.raftlog.KeptLog;
import io.binnacle.member.replication.raftlog.LogFetches;
import io.binnacle.member.replication.raftlog.LogHandoff;
import io.binnacle.member.replication.raftlog.PendingAppends;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/**
 * The agent that drives the consensus core. It drains all pending input into the core, takes one {@code Ready}, and
 * passes new entries to the log writer, committed entries to the apply loop and messages to the transport. Storage
 * acknowledgements return through {@link #stored} and {@link #applied}, along with the responses to other members that
 * depend on them.
 *
 * <p>Other threads only add to its inboxes and read a few volatile fields.
 */
public final class Consensus implements Agent {

    /** Inbox capacity. Further requests are rejected with "too many requests". */
    private static final int INBOX_MAX = 1 << 16;

    private final RaftNode raft;
    private final MemoryStorage log;
    private final LogHandoff handoff;
    private final PendingAppends appends;
    private final SlowLeader slowLeader;
    private final ApplyLoop apply;
    private final PendingCalls pending;
    private final ProposalQueue proposals;
    private final ReadBarriers reads;
    private final HeartbeatWatch heartbeats;
    private final PeerInbox fromPeers;
    private final MessageFilter filter;
    private final Peers peers;
    private final Transport transport;
    private final SnapshotTransfers transfers;
    private final Outbound outbound;
    private final ChangeCommits changeCommits;
    private final LeaderView leader;
    private final Departure departure;
    private final Pace pace;
    private final Clock clock;
    private final KeptLog kept;
    private final LogFetches fetches;
    private final long timeoutNanos;
    private final long applyLagMax;
    private final int turnMessages;
    private final int turnProposals;
    private final boolean standsIn;

    private final Revocations revocations = new Revocations();
    private final Queue<Runnable> inbox = new MpscVarHandleArrayQueue<>(INBOX_MAX);
    private final Queue<AppliedBatch> appliedBatches = new MpscVarHandleArrayQueue<>(ApplyLoop.BATCHES_MAX);
    /** Batches waiting for space in the apply loop's queue. Bounded by the core's limit on unapplied bytes. */
    private final ArrayDeque<Message> toApply = new ArrayDeque<>();

    /** Batches handed to the apply loop and not yet taken from {@link #appliedBatches}. */
    private int applying;
    /** The messages of the last Ready, until its commit index is durable; see {@link ChangeCommits}. */
    private List<Message> held = List.of();

    private volatile long committed;

    private volatile boolean closed;

    private record AppliedBatch(Message batch, List<ConfChange> changes, Runnable then) {}

    public Consensus(
            ConsensusContext context,
            MemoryStorage log,
            LogHandoff handoff,
            SlowReceivers receivers,
            Autopilot autopilot,
            Supplier<MessageFilter.Policy> policy) {
        MemberSetup setup = context.setup();
        MemberLimits limits = context.world().limits();
        this.raft = context.raft();
        this.clock = context.world().clock();
        this.log = log;
        this.handoff = handoff;
        this.appends = new PendingAppends(handoff.writer(), limits);
        this.slowLeader = new SlowLeader(context, autopilot);
        this.apply = context.apply();
        this.pending = context.pending();
        this.proposals = new ProposalQueue(context);
        this.reads = new ReadBarriers(
                raft, clock, context.ends().counts(), setup.timing().requestTimeoutNanos(), 2 * limits.waitingCalls());
        this.heartbeats = new HeartbeatWatch(
                clock, setup.timing().tickNanos(), context.ends().counts());
        this.fromPeers = context.inbox();
        this.filter = new MessageFilter(context, log.firstIndex() > 1, policy);
        this.peers = context.peers();
        this.transport = context.transport();
        this.kept = new KeptLog(raft, log, clock, setup.log(), limits.catchupBytes());
        this.fetches = new LogFetches(raft, log, handoff.writer(), kept);
        this.transfers = new SnapshotTransfers(context, receivers, kept);
        this.outbound = new Outbound(raft.id(), transport, transfers, heartbeats, fromPeers.gate());
        this.changeCommits = new ChangeCommits(raft.committed(), raft.lastIndex());
        this.leader = new LeaderView(raft.id(), clock, setup.timing().electionNanos());
        this.departure = new Departure(context, reads);
        this.pace = new Pace(clock, setup.timing(), raft.id());
        this.timeoutNanos = setup.timing().requestTimeoutNanos();
        this.applyLagMax = limits.applyLag();
        this.turnMessages = limits.turnMessages();
        this.turnProposals = 4 * turnMessages;
        this.standsIn = context.health().standsIn();
        this.committed = raft.committed();
        publishLeadership();
    }

    // Callable from any thread.

    public Leadership leadership() {
        return leader.leadership();
    }

    public LeaderView leaderView() {
        return leader;
    }

    /** The highest index known to be committed. */
    public long committed() {
        return committed;
    }

    /** This member's proposals in flight. */
    public PendingCalls pending() {
        return pending;
    }

    /** Whether apply is so far behind that new requests are refused. Favoured ones tolerate twice the lag. */
    public boolean overloaded(boolean favoured) {
        return committed - apply.published().appliedIndex() > (favoured ? 2 * applyLagMax : applyLagMax);
    }

    /**
     * Whether this member is the leader and has not stalled since that was last confirmed. After a stall it may have
     * been deposed without noticing.
     */
    public boolean leadsSurely() {
        return leadership().local() && pace.isSure();
    }

    /**
     * Whether reading the latest published state is linearizable without a round trip: this member is the only voter,
     * and no other member can have acknowledged a write that is not yet applied here.
     */
    public boolean readsLocally() {
        return apply.published().appliedIndex() >= leader.localReadsFrom();
    }

    /** Tracks how much of the log other members need. */
    public KeptLog kept() {
        return kept;
    }

    /** Proposes a command. Returns false, with no effect, if too much is pending. */
    public boolean propose(Proposal proposal) {
        if (!pending.reserve(proposal.entry())) return false;
        if (execute(() -> proposals.add(proposal))) return true;
        pending.free(proposal.entry());
        return false;
    }

    /** Proposes a membership change. Returns false, with no effect, if the inbox is full. */
    public boolean propose(Proposal proposal, ConfChange change) {
        return execute(() -> changes().add(proposal, change));
    }

    /** Runs a task on this agent. Returns false if the inbox is full or the agent has stopped. */
    public boolean execute(Runnable task) {
        return !closed && inbox.offer(task);
    }

    public Revocations revocations() {
        return revocations;
    }

    /** The pending linearizable reads. Use only inside {@link #execute}. */
    public ReadBarriers reads() {
        return reads;
    }

    /** What lets peers' messages reach the core. Use only on the core thread. */
    public MessageFilter filter() {
        return filter;
    }

    /** The queued membership changes. Use only on the core thread. */
    public MemberChanges changes() {
        return proposals.changes();
    }

    public Departure departure() {
        return departure;
    }

    /** The Raft core. Use only on the core thread. */
    public RaftNode raft() {
        return raft;
    }

    // Called by the other agents.

    /** Reads entries that are no longer in memory. Consensus agent only. */
    public LogFetches fetches() {
        return fetches;
    }

    /** Reports that a batch is durable. Log writer only. */
    public void stored(Message batch) {
        appends.stored(batch);
    }

    /**
     * Reports that a batch was applied or a snapshot installed; {@code then} runs once its changes take effect. Apply
     * agent only.
     */
    public void applied(Message batch, List<ConfChange> changes, Runnable then) {
        Check.that(
                appliedBatches.offer(new AppliedBatch(batch, changes, then)),
                "the apply loop returned more batches than were submitted");
    }

    @Override
    public String name() {
        return "consensus";
    }

    @Override
    public int doWork() {
        int work = takeStored() + takeApplied() + fetches.deliver();
        if (!held.isEmpty() && appends.isEmpty()) dispatch(held);
        // Tick first, so that messages received in the meantime reset the timeouts that the ticks advance.
        if (!waitsForLog()) work += tick() + takeMessages() + takeInbox();
        fromPeers.gate().hears(raft.hearsLeader() ? raft.leader() : NodeId.NONE);
        work += transfers.doWork();
        while (!toApply.isEmpty() && applyHasRoom()) hand(toApply.poll());
        if (waitsForLog()) return work;
        followDisk();
        if (!raft.hasReady()) return work;
        handle(raft.ready());
        return work + 1;
    }

    /**
     * Whether nothing more may be taken in until the disk has caught up. The member is then as silent as if this thread
     * waited for the disk itself: input stays in its bounded queues, and a leader is replaced.
     */
    public boolean waitsForLog() {
        return !held.isEmpty() || appends.isFull();
    }

    /** Beside a slow disk, applies what a quorum has stored without waiting for the local copy. */
    private void followDisk() {
        boolean slow = handoff.isAside();
        // A member publishes itself once it has applied a leader's entry, and must have stored one by then.
        raft.applyUnstable(slow && log.term(log.lastIndex()) > 1);
        if (slow) {
            slowLeader.poll(transfers.open() > 0);
        } else {
            slowLeader.forget();
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return waitsForLog() ? Long.MAX_VALUE : pace.nextNanos();
    }

    @Override
    public void onClose() {
        closed = true;
        try {
            // registers queued callers, to be rejected below
            for (Runnable task = inbox.poll(); task != null; task = inbox.poll()) task.run();
            for (AppliedBatch batch = appliedBatches.poll(); batch != null; batch = appliedBatches.poll()) {
                batch.then().run();
            }
        } finally {
            proposals.refuseAll(Refusal.STOPPED);
            reads.refuseAll(Refusal.STOPPED);
            transfers.close();
            transport.removeAll();
        }
    }

    /** The number of items waiting for a response, a deadline or a transfer to finish. Consensus agent only. */
    public int waiting() {
        return inbox.size() + appliedBatches.size() + proposals.size() + reads.size() + transfers.open();
    }

    private int takeStored() {
        int work = 0;
        for (Message batch = appends.nextStored(); batch != null; batch = appends.nextStored()) {
            leader.logStored();
            outbound.send(batch.responses());
            Snapshot snapshot = batch.snapshot();
            if (snapshot != null) {
                if (standsIn) throw new Reopening("the leader has sent it a database");
                kept.replaced(snapshot);
                apply(batch);
            }
            log.append(batch.entries());
            respond(batch);
            work++;
        }
        return work;
    }

    private int takeApplied() {
        int work = 0;
        for (AppliedBatch batch = appliedBatches.poll(); batch != null; batch = appliedBatches.poll()) {
            work++;
            applying--;
            Snapshot snapshot = batch.batch().snapshot();
            if (snapshot != null) raft.snapshotInstalled(snapshot.index());
            for (ConfChange change : batch.changes()) putInForce(change);
            if (snapshot == null) respond(batch.batch());
            batch.then().run();
            if (snapshot != null || !batch.changes().isEmpty()) {
                if (snapshot == null) {
                    peers.follow(apply.published().membership());
                } else {
                    peers.replace(apply.published().membership());
                }
                filter.campaignIfAlone();
                publishLeadership();
            }
            kept.trim();
        }
        return work;
    }

    private void putInForce(ConfChange change) {
        if (change.nodeId() == NodeId.NONE) return; // the change was rejected
        raft.applyConfChange(change);
        boolean leaderLeft = change.type() == ConfChangeType.REMOVE_NODE && change.nodeId() == raft.leader();
        if (leaderLeft && raft.leader() != raft.id()) raft.forgetLeader(); // anything forwarded to it would be lost
    }

    /** Delivers a completed batch's local responses to the core. */
    private void respond(Message batch) {
        for (Message response : batch.responses()) {
            if (response.to() == raft.id()) raft.step(response);
        }
    }

    private int takeMessages() {
        departure.advance();
        int work = 0;
        for (Message next = null; work < turnMessages && (next = fromPeers.nextMessage()) != null; work++) {
            leader.heard(next);
            fromPeers.gate().acquaintance().heard(next);
            if (departure.passes(next) && !changes().takeRefusal(next)) filter.step(next);
        }
        for (long id = fromPeers.nextUnreachable(); id != 0; id = fromPeers.nextUnreachable()) {
            raft.reportUnreachable(id);
        }
        for (var report = fromPeers.nextSnapshotReport(); report != null; report = fromPeers.nextSnapshotReport()) {
            transfers.ended(report.to(), report.delivered());
        }
        int proposed = 0; // proposals stay queued while there is no leader
        while (proposed < turnProposals && proposals.taken()) {
            Message next = fromPeers.nextProposal();
            if (next == null) break;
            if (filter.admitsProposal(next)) proposals.forwarded(next);
            proposed++;
        }
        return work + proposed;
    }

    private int tick() {
        int ticks = pace.take(peers, leader.leaderChanges() > 0);
        if (ticks == 0) return 0;
        for (int done = 0; done < ticks; done++) filter.tick();
        pace.clearDoubt(leadership().local(), reads);
        long now = clock.nanoTime();
        proposals.expire(now);
        reads.expire(now);
        revocations.applied(apply.published().appliedIndex());
        return ticks;
    }

    private int takeInbox() {
        int work = 0;
        for (Runnable task = null; work < turnProposals && (task = inbox.poll()) != null; work++) task.run();
        proposals.propose();
        reads.request();
        return work;
    }

    private void handle(Ready ready) {
        if (ready.softState() != null || ready.hardState() != null) publishLeadership();
        committed = raft.committed();
        // A learner that learns of its promotion before this member does may respond to clients for everything the
        // messages below commit.
        if (peers.count() > 0) leader.deferLocalReads(committed);
        for (ReadState answer : ready.readStates()) {
            ReadBarriers.Released released = reads.answered(answer);
            if (released != null) released.await(apply, clock.nanoTime() + timeoutNanos);
        }
        List<Message> candidacy = Outbound.candidacy(ready.messages());
        for (Message message : ready.messages()) {
            if (message.to() != NodeId.APPEND_THREAD) continue;
            if (leadership().local() && peers.count() > 0) revocations.logged(message.entries());
            if (changeCommits.next(message)) {
                handoff.writer().syncCommit(message.commit());
                held = ready.messages();
            }
            appends.submit(candidacy.isEmpty() ? message : message.andThen(candidacy));
            if (handoff.isAside() && !message.entries().isEmpty()) slowLeader.appended(raft.lastIndex());
        }
        if (held.isEmpty()) dispatch(ready.messages());
    }

    private void dispatch(List<Message> messages) {
        held = List.of();
        for (Message message : messages) {
            if (message.to() == NodeId.APPLY_THREAD) apply(message);
        }
        outbound.sendExceptCandidacy(messages);
    }

    private void apply(Message batch) {
        if (toApply.isEmpty() && applyHasRoom()) {
            hand(batch);
        } else {
            toApply.add(batch);
        }
    }

    private boolean applyHasRoom() {
        return applying < ApplyLoop.BATCHES_MAX && apply.hasRoom();
    }

    private void hand(Message batch) {
        applying++;
        Check.that(apply.offer(batch), "the apply loop's queue is full");
    }

    private void publishLeadership() {
        Leadership now = Leadership.of(raft);
        Leadership before = leadership();
        if (now.sameAs(before)) return;
        Check.that(Long.compareUnsigned(now.term(), before.term()) >= 0, "the term went back");
        if (now.local() && (!before.local() || now.term() != before.term())) proposals.elected();
        if (now.local() != before.local()) heartbeats.forget();
        leader.publish(now, raft.committed(), !appends.isEmpty());
    }
}
