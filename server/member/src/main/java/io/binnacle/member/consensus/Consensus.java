package io.binnacle.member.consensus;

import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent that drives the consensus core: it drains all that waits into the core, takes one {@code Ready}, and hands
 * entries to the log writer, committed ones to the apply loop and messages to the transport. The core's storage
 * acknowledgements come back through {@link #stored} and {@link #applied}, and with them what other members are
 * promised.
 *
 * <p>Other threads only put things into its inboxes and read the few volatile facts.
 */
public final class Consensus implements Agent {

    /** Inputs that may wait here: beyond, new requests are refused as too many. */
    static final int INBOX_MAX = 1 << 16;
    /** Proposals that go into one batch: what a turn of the log writer makes durable together. */
    private static final int PROPOSALS_PER_TURN = 4096;
    /** Messages of other members that are taken before time goes on here. */
    private static final int MESSAGES_PER_TURN = 1024;

    private static final Logger LOG = LoggerFactory.getLogger("raft"); // as the core's own lines

    private final RaftNode raft;
    private final MemoryStorage log;
    private final LogWriter logWriter;
    private final ApplyLoop apply;
    private final PendingCalls pending;
    private final ProposalQueue proposals;
    private final ReadBarriers reads;
    private final HeartbeatWatch heartbeats;
    private final PeerInbox fromPeers;
    private final Peers peers;
    private final Transport transport;
    private final SnapshotTransfers transfers;
    private final Pace pace;
    private final Clock clock;
    private final KeptLog kept;
    private final long timeoutNanos;
    private final long applyLagMax;

    private final Queue<Runnable> inbox = new MpscVarHandleArrayQueue<>(INBOX_MAX);
    private final Queue<Message> stored;
    private final Queue<AppliedBatch> appliedBatches = new MpscVarHandleArrayQueue<>(ApplyLoop.BATCHES_MAX);
    private final Queue<Fetched> fetched = new MpscVarHandleArrayQueue<>(2 * LogWriter.READS_MAX);
    /** For the apply loop, which has no room for it; bounded by the bytes that the core gives out unapplied. */
    private final ArrayDeque<Message> toApply = new ArrayDeque<>();
    /**
     * A stored snapshot that the apply loop takes over, and batches stored after it: the core hears of them when it
     * has.
     */
    private final ArrayDeque<Message> installing = new ArrayDeque<>();

    private Consumer<Leadership> leadershipListener = leadership -> {};
    private volatile Leadership leadership = Leadership.NONE;
    private volatile long committed;
    /**
     * The entry from which on the state here holds all that anybody has acknowledged, {@link Long#MAX_VALUE} where only
     * a quorum knows.
     */
    private volatile long localReadsFrom = Long.MAX_VALUE;

    private volatile boolean closed;
    private volatile long leaderChanges;

    private record Fetched(long low, EntrySlice entries, boolean gone) {}

    private record AppliedBatch(Message batch, List<ConfChange> changes, Runnable then) {}

    Consensus(
            RaftNode raft,
            MemoryStorage log,
            LogWriter logWriter,
            ApplyLoop apply,
            PendingCalls pending,
            PeerInbox fromPeers,
            Peers peers,
            Transport transport,
            Clock clock,
            Waker waker,
            MemberSetup setup,
            RequestEnds ends,
            MemberLimits limits) {
        this.raft = raft;
        this.log = log;
        this.logWriter = logWriter;
        this.apply = apply;
        this.pending = pending;
        this.proposals = new ProposalQueue(raft, pending, transport, clock, setup, ends);
        this.reads = new ReadBarriers(raft, clock, ends.counts(), setup.requestTimeoutNanos());
        this.heartbeats = new HeartbeatWatch(clock, setup.tickNanos(), ends.counts());
        this.fromPeers = fromPeers;
        this.peers = peers;
        this.transport = transport;
        this.kept = new KeptLog(raft, log, clock, setup);
        this.transfers = new SnapshotTransfers(raft, apply, transport, clock, waker, ends.counts(), kept);
        this.clock = clock;
        this.pace = new Pace(clock, setup, raft.id());
        this.timeoutNanos = setup.requestTimeoutNanos();
        this.applyLagMax = limits.applyLag();
        this.stored = new MpscVarHandleArrayQueue<>(limits.logBatches());
        this.committed = raft.committed();
        publishLeadership();
    }

    /** Sets who hears of a new leader, on this agent's thread; before the agent runs. */
    void connect(Consumer<Leadership> listener) {
        this.leadershipListener = listener;
    }

    // For any thread.

    /** Who leads. */
    public Leadership leadership() {
        return leadership;
    }

    /** The highest index known to be committed. */
    public long committed() {
        return committed;
    }

    /** How often another leader than the one before was seen. */
    public long leaderChanges() {
        return leaderChanges;
    }

    /** Requests of this member that are on their way through the log. */
    public int pendingProposals() {
        return pending.size();
    }

    /** Whether apply is so far behind the commit index that new requests are refused. */
    public boolean overloaded() {
        return overloaded(false);
    }

    /** As {@link #overloaded()}; what is favoured may come while apply lags twice as far. */
    boolean overloaded(boolean favoured) {
        return committed - apply.published().appliedIndex() > (favoured ? 2 * applyLagMax : applyLagMax);
    }

    /** Whether this member leads and has not been away since it last knew: else it may lead no more without knowing. */
    boolean leadsSurely() {
        return leadership.local() && pace.isSure();
    }

    /**
     * Whether a read of the newest published state needs no round trip to be linearizable: no other member has a vote,
     * and none can have answered a client for what is not applied here yet.
     */
    boolean readsLocally() {
        return apply.published().appliedIndex() >= localReadsFrom;
    }

    /** How much of the log others need. */
    KeptLog kept() {
        return kept;
    }

    /** Puts a command into the log; false if too much waits, and then nothing was done. */
    boolean propose(Proposal proposal) {
        if (!pending.reserve(proposal.entry())) return false;
        if (execute(() -> proposals.add(proposal))) return true;
        pending.free(proposal.entry());
        return false;
    }

    /** Puts a change of the membership into the log; false if too much waits, and then nothing was done. */
    boolean propose(Proposal proposal, ConfChange change) {
        return execute(() -> proposals.add(proposal, change));
    }

    /** Has something done by this agent; false if too much waits, or nothing is done any more. */
    boolean execute(Runnable task) {
        return !closed && inbox.offer(task);
    }

    /** What waits for a linearizable read; only to be used inside {@link #execute}. */
    ReadBarriers reads() {
        return reads;
    }

    /** The core; only to be used inside {@link #execute}. */
    RaftNode raft() {
        return raft;
    }

    // From the other agents.

    /** Entries that were asked of the log; none if it does not hold them any more. Log writer only. */
    void fetched(long low, EntrySlice entries) {
        Check.that(
                fetched.offer(new Fetched(low, entries, entries.isEmpty())),
                "more came back from the log than was asked for");
    }

    /** Entries could not be asked of the log now. This agent only. */
    void notFetched(long low) {
        Check.that(
                fetched.offer(new Fetched(low, EntrySlice.EMPTY, false)),
                "more came back from the log than was asked for");
    }

    /** A batch is durable. Log writer only. */
    void stored(Message batch) {
        Check.that(stored.offer(batch), "more batches came back from the log than went there");
    }

    /** A batch is applied, a snapshot taken over; {@code then} runs when its changes are in force. Apply agent only. */
    void applied(Message batch, List<ConfChange> changes, Runnable then) {
        Check.that(
                appliedBatches.offer(new AppliedBatch(batch, changes, then)),
                "more batches came back from apply than went there");
    }

    @Override
    public String name() {
        return "consensus";
    }

    @Override
    public int doWork() {
        // Time passes first: what arrived in the meantime ends the silence that it counts.
        int work = takeStored()
                + takeApplied()
                + takeFetched()
                + tick()
                + takeMessages()
                + takeInbox()
                + transfers.doWork();
        while (!toApply.isEmpty() && apply.hasRoom()) hand(toApply.poll());
        if (logWriter.hasRoom() && raft.hasReady()) {
            handle(raft.ready());
            work++;
        }
        return work;
    }

    @Override
    public long nextDeadlineNanos() {
        return pace.nextNanos();
    }

    @Override
    public void onClose() {
        closed = true;
        try {
            // who waits is then known below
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

    /** How much waits here for an answer, a deadline or the end of a transfer. This agent only. */
    int waiting() {
        return inbox.size() + appliedBatches.size() + proposals.size() + reads.size() + transfers.open();
    }

    private int takeStored() {
        int work = 0;
        for (Message batch = stored.poll(); batch != null; batch = stored.poll()) {
            send(batch.responses()); // what they promise is durable, whether or not a snapshot is taken over yet
            if (batch.snapshot() != null) {
                installing.add(batch);
                if (installing.size() == 1) apply(batch);
            } else if (!installing.isEmpty()) {
                installing.add(batch);
            } else {
                acknowledge(batch);
            }
            work++;
        }
        return work;
    }

    /** Tells the core that a batch is stored, after the memory log has it. */
    private void acknowledge(Message batch) {
        if (batch.snapshot() != null) kept.replaced(batch.snapshot());
        log.append(batch.entries());
        respond(batch);
    }

    /** The apply loop has taken the first snapshot over: the core goes on with all that came until the next one. */
    private void installed() {
        acknowledge(installing.remove());
        while (!installing.isEmpty() && installing.peek().snapshot() == null) acknowledge(installing.remove());
        if (!installing.isEmpty()) apply(installing.peek());
        peers.replace(apply.published().membership());
        publishLeadership();
    }

    private int takeApplied() {
        int work = 0;
        for (AppliedBatch batch = appliedBatches.poll(); batch != null; batch = appliedBatches.poll()) {
            work++;
            if (batch.batch().type() == MessageType.STORAGE_APPEND) {
                installed();
                continue;
            }
            for (ConfChange change : batch.changes()) putInForce(change);
            respond(batch.batch());
            batch.then().run();
            if (!batch.changes().isEmpty()) {
                peers.follow(apply.published().membership());
                if (raft.leader() == NodeId.NONE && isSoleVoter()) raft.campaign();
                publishLeadership();
            }
            kept.trim();
        }
        return work;
    }

    private void putInForce(ConfChange change) {
        if (change.nodeId() == NodeId.NONE) return; // refused
        raft.applyConfChange(change);
        boolean leaderLeft = change.type() == ConfChangeType.REMOVE_NODE && change.nodeId() == raft.leader();
        if (leaderLeft && raft.leader() != raft.id()) raft.forgetLeader(); // what is forwarded to it would be lost
    }

    private int takeFetched() {
        int work = 0;
        for (Fetched next = fetched.poll(); next != null; next = fetched.poll()) {
            if (next.entries().isEmpty()) {
                log.fetchFailed(next.low());
            } else {
                log.supply(next.low(), next.entries());
            }
            if (next.gone()) kept.lost();
            work++;
        }
        if (work > 0) raft.storageFetched();
        return work;
    }

    /** Gives this member's core what a finished piece of work says to it. */
    private void respond(Message batch) {
        for (Message response : batch.responses()) {
            if (response.to() == raft.id()) raft.step(response);
        }
    }

    private int takeMessages() {
        int work = 0;
        for (Message next = null; work < MESSAGES_PER_TURN && (next = fromPeers.nextMessage()) != null; work++) {
            raft.step(next);
        }
        for (long id = fromPeers.nextUnreachable(); id != 0; id = fromPeers.nextUnreachable()) {
            raft.reportUnreachable(id);
        }
        for (var report = fromPeers.nextSnapshotReport(); report != null; report = fromPeers.nextSnapshotReport()) {
            transfers.ended(report.to(), report.delivered());
        }
        int proposed = 0; // they wait while there is no leader to forward them to
        while (proposed < PROPOSALS_PER_TURN && proposals.taken()) {
            Message next = fromPeers.nextProposal();
            if (next == null) break;
            proposals.forwarded(next);
            proposed++;
        }
        return work + proposed;
    }

    private int tick() {
        int ticks = pace.take(peers);
        if (ticks == 0) return 0;
        for (int done = 0; done < ticks; done++) raft.tick();
        pace.clearDoubt(leadership.local(), reads);
        long now = clock.nanoTime();
        proposals.expire(now);
        reads.expire(now);
        return ticks;
    }

    private int takeInbox() {
        int work = 0;
        for (Runnable task = null; work < PROPOSALS_PER_TURN && (task = inbox.poll()) != null; work++) task.run();
        proposals.propose();
        reads.request();
        return work;
    }

    private void handle(Ready ready) {
        if (ready.softState() != null || ready.hardState() != null) publishLeadership();
        committed = raft.committed();
        // A learner that has its vote before this member knows may answer clients for all that the messages below tell
        // it.
        if (leadership.leadsAlone() && peers.count() > 0) localReadsFrom = committed;
        for (ReadState answer : ready.readStates()) {
            ReadBarriers.Released released = reads.answered(answer);
            if (released != null) release(released);
        }
        List<Message> candidacy = candidacy(ready.messages());
        for (Message message : ready.messages()) {
            if (message.to() == NodeId.APPEND_THREAD) {
                Message batch = candidacy.isEmpty() ? message : message.andThen(candidacy);
                Check.that(logWriter.offer(batch), "the log writer has no room");
            } else if (message.to() == NodeId.APPLY_THREAD) {
                apply(message);
            }
        }
        if (candidacy.isEmpty()) {
            send(ready.messages());
        } else {
            send(ready.messages().stream()
                    .filter(message -> message.type() != MessageType.VOTE)
                    .toList());
        }
    }

    /**
     * What asks for votes. It shows the end of a log and stands for a vote of one's own, so it waits until both are
     * durable: after a loss of power the same member may ask again in the same term, with a shorter log, and must not
     * count what was granted to the longer one.
     */
    private static List<Message> candidacy(List<Message> messages) {
        List<Message> candidacy = List.of();
        for (Message message : messages) {
            if (message.type() != MessageType.VOTE) continue;
            if (candidacy.isEmpty()) candidacy = new ArrayList<>();
            candidacy.add(message);
        }
        return candidacy;
    }

    private void apply(Message batch) {
        if (toApply.isEmpty() && apply.hasRoom()) {
            hand(batch);
        } else {
            toApply.add(batch);
        }
    }

    private void hand(Message batch) {
        Check.that(apply.offer(batch), "the apply loop has no room");
    }

    /** Sends what is for other members; the rest has its own way. */
    private void send(List<Message> messages) {
        List<Message> toOthers = null;
        for (Message message : messages) {
            long to = message.to();
            if (to == raft.id() || NodeId.isLocalAgent(to) || to == NodeId.NONE) continue;
            if (message.type() == MessageType.SNAP) {
                transfers.begin(message);
                continue;
            }
            if (message.type() == MessageType.HEARTBEAT) heartbeats.sent(to);
            if (toOthers == null) toOthers = new ArrayList<>(messages.size());
            toOthers.add(message);
        }
        if (toOthers != null) transport.send(toOthers);
    }

    private void release(ReadBarriers.Released released) {
        List<LinearizableRead> readers = released.readers();
        boolean taken = apply.whenApplied(new AppliedWait(
                released.index(),
                clock.nanoTime() + timeoutNanos,
                () -> readers.forEach(LinearizableRead::ready),
                why -> readers.forEach(reader -> reader.refused(why))));
        if (!taken) readers.forEach(reader -> reader.refused(Refusal.TOO_MANY_REQUESTS));
    }

    private boolean isSoleVoter() {
        ConfState members = raft.confState();
        return members.voters().size() == 1
                && members.voters().getFirst() == raft.id()
                && members.votersOutgoing().isEmpty();
    }

    private void publishLeadership() {
        Leadership now = new Leadership(
                raft.leader(), raft.role() == Role.LEADER, raft.term(), isSoleVoter() && raft.leadsWithCommit());
        Leadership before = leadership;
        if (now.equals(before)) return;
        if (!now.leadsAlone()) {
            localReadsFrom = Long.MAX_VALUE;
        }
        // others have perhaps applied it, and answered
        else if (!before.leadsAlone()) {
            localReadsFrom = raft.committed();
        }
        if (now.leader() != before.leader()) {
            if (before.leader() != NodeId.NONE) sayOfLeader("lost", before.leader(), now.term());
            if (now.leader() != NodeId.NONE) {
                long seen = leaderChanges + 1; // this agent is the only writer
                leaderChanges = seen;
                sayOfLeader("elected", now.leader(), now.term());
            }
        }
        if (now.local() && (!before.local() || now.term() != before.term())) proposals.elected();
        if (now.local() != before.local()) heartbeats.forget();
        leadership = now;
        leadershipListener.accept(now);
    }

    private void sayOfLeader(String what, long leader, long term) {
        LOG.info("raft.node: {} {} leader {} at term {}", Member.hex(raft.id()), what, Member.hex(leader), term);
    }
}
