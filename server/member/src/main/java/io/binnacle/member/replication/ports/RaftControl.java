package io.binnacle.member.replication.ports;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.Proposal;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.consensus.Departure;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.consensus.LinearizableRead;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.consensus.Succession;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.raft.core.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Leadership, membership changes and the state of the other members, as seen by Raft. Thread-safe. */
public record RaftControl(
        Consensus consensus, Proposals proposals, Transport transport, Waker waker, Clock clock, long timeoutNanos) {

    /** Has the consensus agent run a task. Returns false if its inbox is full or it has stopped. */
    private boolean submit(Runnable task) {
        boolean taken = consensus.execute(task);
        if (taken) waker.wake();
        return taken;
    }

    /** Who leads, as this member sees it. */
    public Leadership leadership() {
        return consensus.leadership();
    }

    /** How often this member has seen a new leader. */
    public long leaderChanges() {
        return consensus.leaderView().leaderChanges();
    }

    /** The highest index known to be committed. */
    public long committed() {
        return consensus.committed();
    }

    /** What lets peers' messages reach the core. Use only on the core thread. */
    public MessageFilter filter() {
        return consensus.filter();
    }

    /**
     * Signals when a linearizable read may proceed: immediately if the local state includes every acknowledged write,
     * otherwise after a read index round. {@code reader} is called once, on this thread or an agent's.
     */
    public void readBarrier(LinearizableRead reader) {
        if (consensus.readsLocally()) {
            reader.ready();
            return;
        }
        joinRound(reader);
    }

    private void joinRound(LinearizableRead reader) {
        long deadline = clock.nanoTime() + timeoutNanos;
        if (!submit(() -> consensus.reads().add(reader, deadline))) reader.refused(Refusal.TOO_MANY_REQUESTS);
    }

    /** The same, with a function for each outcome. */
    public void readBarrier(Runnable ready, Consumer<Refusal> refused) {
        readBarrier(new LinearizableRead.Callbacks(/* readsState= */ true, ready, refused));
    }

    /**
     * Reports whether a quorum confirms, after this call, that this member leads in this term. It shares the round of
     * the reads, but does not wait for apply. Calls back on this thread or an agent's.
     */
    public void confirmLeader(long term, Consumer<Boolean> then) {
        Runnable confirmed = () -> {
            Leadership now = leadership(); // a deposed leader has asked its successor
            then.accept(now.local() && now.term() == term);
        };
        joinRound(new LinearizableRead.Callbacks(/* readsState= */ false, confirmed, why -> then.accept(false)));
    }

    /** Whether this member, as the leader, has logged a revocation of this lease that it may not have applied yet. */
    public boolean isRevoking(long lease) {
        return consensus.revocations().has(lease);
    }

    /**
     * Proposes a membership change under a new request id. The change is queued while there is no leader or an earlier
     * change is unapplied. The leader then {@linkplain #checkChanges checks} it; once it is accepted, the normal
     * request timeout applies. The outcome is reported after this member has applied the change and its core has put it
     * into effect.
     *
     * @param nodeId the affected member
     * @param context the member's description for the entry, null for a removal
     * @param term the term in which this member decided on the change as the leader, or {@link Leadership#ANY_TERM}. If
     *     it is over before the change enters the log, the outcome is {@link Refusal#NOT_LEADER}
     * @param deadlineNanos deadline on the monotonic clock; {@link Long#MAX_VALUE} for none
     * @param then called once, on this thread or any agent's
     */
    public void proposeConfChange(
            ConfChangeType type, long nodeId, @Nullable Bytes context, long term, long deadlineNanos, Completion then) {
        ConfChange change = new ConfChange(proposals.nextId(), true, type, nodeId, context);
        Proposal proposal = new Proposal(change.id(), Bytes.EMPTY, deadlineNanos, term, then);
        if (consensus.propose(proposal, change)) {
            waker.wake();
        } else {
            then.complete(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
        }
    }

    /** Sets what this member, as the leader, asks of a change that is about to enter the log. Call before it runs. */
    public void checkChanges(Function<ConfChange, @Nullable Refusal> check) {
        consensus.changes().check(check);
    }

    /**
     * Asks the leader, local or remote, to transfer leadership to a voter. Check {@link #leadership} for the
     * result.
     */
    public void transferLeadership(long to) {
        transferLeadership(to, Leadership.ANY_TERM);
    }

    /** Transfers leadership only if this member still leads in the given term. */
    public void transferLeadership(long to, long term) {
        submit(() -> {
            if (Leadership.stands(term, consensus.raft())) consensus.raft().transferLeader(to);
        });
    }

    /**
     * Reports which eligible voter should lead in place of this member: {@link NodeId#NONE} if there is none, or the
     * consensus inbox is full. Calls back on this thread or an agent's.
     */
    public void heir(LongPredicate eligible, LongConsumer then) {
        if (!submit(() -> then.accept(Succession.heir(consensus.raft(), transport, eligible))))
            then.accept(NodeId.NONE);
    }

    /** The voters and learners that the core counts. Use only on the core thread. */
    public ConfState confState() {
        return consensus.raft().confState();
    }

    /** Whether this member leads, and another voter has stored more of the log. Use only on the core thread. */
    public boolean trailsAVoter() {
        RaftNode raft = consensus.raft();
        return raft.confState().voters().stream().anyMatch(voter -> raft.match(voter) > raft.match(raft.id()));
    }

    /** How far the last snapshot from a leader has come. Use only on the core thread. */
    public SnapshotStage snapshotStage() {
        return consensus.raft().snapshotStage();
    }

    /** Whether this member leads, and another voter follows its log with no snapshot. Use only on the core thread. */
    public boolean isFollowed() {
        RaftNode raft = consensus.raft();
        return raft.confState().voters().stream().anyMatch(voter -> voter != raft.id() && raft.match(voter) > 0);
    }

    /** Starts an election without waiting for the timeout, unless there is a leader or votes are being counted. */
    public void campaign() {
        submit(() -> {
            RaftNode raft = consensus.raft();
            if (raft.leader() == NodeId.NONE && raft.role() != Role.CANDIDATE) raft.campaign();
        });
    }

    /**
     * What a leader knows of the members' logs.
     *
     * @param term the leader's term
     * @param byId each member's match index; empty if this member does not lead
     */
    public record Matches(long term, Map<Long, Long> byId) {}

    /** The match indexes. Use only on the core thread. */
    public Matches matches() {
        return matchesIn(consensus.raft().status());
    }

    /** Reports the match indexes. Calls back on an agent's thread. */
    public void matches(Consumer<Matches> then) {
        status(status -> then.accept(status == null ? new Matches(0, Map.of()) : matchesIn(status)));
    }

    private static Matches matchesIn(Status status) {
        Map<Long, Long> byId = new HashMap<>();
        status.members().forEach(member -> byId.put(member.id(), member.match()));
        return new Matches(status.hardState().term(), byId);
    }

    /**
     * Reports the Raft status for operators, or null if the consensus inbox is full. Calls back on an agent's thread.
     */
    public void status(Consumer<@Nullable Status> then) {
        if (!submit(() -> then.accept(consensus.raft().status()))) then.accept(null);
    }

    /**
     * The monotonic time since which a member has been continuously reachable; {@link Transport#INACTIVE} if it is
     * unreachable.
     */
    public long activeSince(long memberId) {
        return transport.activeSince(memberId);
    }

    /**
     * Whether this member is the leader and its agents have not stalled, so it would have noticed being deposed. After
     * a stall, only a linearizable read can confirm leadership, and one is started automatically.
     */
    public boolean leadsSurely() {
        return consensus.leadsSurely();
    }

    /**
     * Whether this member has no leader, not counting a loss during a write to the log that has yet to end. The others
     * may be silent because they wait for the same storage. etcd notices nothing during such a write either. Nor does
     * the election of a transfer count, for one election timeout.
     */
    public boolean missesLeader() {
        return consensus.leaderView().missesLeader();
    }

    /**
     * Prepares this member's stop; see {@code Departure}. Completes when it may stop, but never if the core is stuck.
     * So wait for at most {@link #departureNanosMax}.
     *
     * @param eligible the voters that may lead in its place
     */
    public CompletableFuture<Void> depart(LongPredicate eligible) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Departure departure = consensus.departure();
        boolean needed = leadership().local() || departure.isNeeded();
        if (!needed || !submit(() -> departure.begin(eligible, done))) done.complete(null);
        return done;
    }

    /** The longest time that {@link #depart} takes on a core that runs. */
    public long departureNanosMax() {
        return timeoutNanos + Departure.LINGER_NANOS;
    }

    /** Closes the connections to other members. Later messages to them are dropped. */
    public void leaveOthers() {
        transport.removeAll();
    }
}
