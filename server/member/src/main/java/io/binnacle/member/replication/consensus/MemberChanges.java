package io.binnacle.member.replication.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.applyloop.PendingCalls;
import io.binnacle.member.replication.applyloop.Proposal;
import io.binnacle.member.replication.applyloop.RequestEnds;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Queues membership changes for the log, this member's and those that others forward. A leader silently replaces a
 * change with an empty entry if the previous one is not yet applied, so changes are proposed one at a time. Whatever
 * was checked when a change arrived may have ceased to hold by then, so the leader checks it as it leaves the queue.
 *
 * <p>A change the core has accepted can still be lost if its leader fails or does not queue changes; it fails after the
 * request timeout. Part of the consensus agent.
 */
public final class MemberChanges {

    static final int CHANGES_MAX = 1024;

    /**
     * A change and its caller.
     *
     * @param from the member whose caller waits
     * @param takenNanos when the core accepted the change
     */
    private record Change(Proposal proposal, ConfChange change, long from, long takenNanos) {
        boolean isWanted() {
            return proposal.completion().wanted();
        }
    }

    private final RaftNode raft;
    private final Transport transport;
    private final Succession succession;
    private final PendingCalls pending;
    private final RequestEnds ends;
    private final long timeoutNanos;
    private final LongFunction<Refusal> whyLost;

    /** Changes not yet submitted to the core, oldest first. Each has its caller's deadline. */
    private final ArrayDeque<Change> waiting = new ArrayDeque<>();
    /** This member's changes that were submitted to the core; some may already have completed. */
    private final List<Change> taken = new ArrayList<>();

    private Function<ConfChange, @Nullable Refusal> check = change -> null;

    /** {@code whyLost} gives the failure reason for a lost change from the time the core accepted it. */
    MemberChanges(ConsensusContext context, LongFunction<Refusal> whyLost) {
        this.raft = context.raft();
        this.transport = context.transport();
        this.pending = context.pending();
        this.ends = context.ends();
        this.timeoutNanos = context.setup().timing().requestTimeoutNanos();
        this.succession = new Succession(raft, transport, timeoutNanos);
        this.whyLost = whyLost;
    }

    /** Sets the leader's last word on a change, which is asked when all earlier ones are applied. Null admits it. */
    public void check(Function<ConfChange, @Nullable Refusal> next) {
        check = next;
    }

    void add(Proposal proposal, ConfChange change) {
        pending.addPatient(proposal);
        enqueue(new Change(proposal, change, raft.id(), 0));
    }

    /**
     * Queues a forwarded proposal if it is a membership change, for as long as its sender waits. Returns false if the
     * caller should pass it to the core.
     */
    boolean hold(Message message, long nowNanos) {
        Entry entry = message.entries().get(0);
        if (message.entries().size() != 1
                || !entry.changesMembership()
                || !(MembershipChange.of(entry.type(), entry.data()) instanceof ConfChange change)) return false;
        var proposal = new Proposal(change.id(), Bytes.EMPTY, nowNanos + timeoutNanos, Leadership.ANY_TERM, none -> {});
        enqueue(new Change(proposal, change, message.from(), 0));
        return true;
    }

    private void enqueue(Change change) {
        if (size() < CHANGES_MAX) {
            waiting.add(change);
        } else {
            refuse(change, Refusal.TOO_MANY_REQUESTS);
        }
    }

    /** Submits the queued changes that can proceed, to this leader or by forwarding. */
    void propose(long nowNanos) {
        while (!waiting.isEmpty() && raft.leader() != NodeId.NONE && raft.admitsConfChanges() && !raft.handsOver()) {
            Change next = waiting.element();
            Refusal refusal = refusal(next);
            if (refusal == null && succession.comesBefore(next.change(), nowNanos)) return;
            waiting.remove();
            if (refusal != null) {
                refuse(next, refusal);
            } else if (submit(next) != StepResult.OK) {
                refuse(next, Refusal.PROPOSAL_DROPPED);
            } else if (next.from() == raft.id()) {
                taken.add(new Change(next.proposal(), next.change(), next.from(), nowNanos));
            }
        }
    }

    private @Nullable Refusal refusal(Change change) {
        if (!Leadership.stands(change.proposal().term(), raft)) return Refusal.NOT_LEADER;
        if (!change.isWanted()) return Refusal.CANCELED;
        return raft.role() == Role.LEADER ? check.apply(change.change()) : null;
    }

    private StepResult submit(Change change) {
        if (change.from() == raft.id()) return raft.proposeConfChange(change.change());
        EntrySlice entry = EntrySlice.of(change.change().toEntry());
        return raft.step(Message.carrying(MessageType.PROP, raft.id(), change.from(), entry));
    }

    /** Fails the change that a leader's message refuses. Returns false for any other message. */
    boolean takeRefusal(Message message) {
        ChangeRefusal refusal = ChangeRefusal.in(message);
        if (refusal != null) fail(refusal.requestId(), refusal.why());
        return refusal != null;
    }

    /** Fails changes that have timed out and discards completed ones. */
    void expire(long nowNanos) {
        waiting.removeIf(change -> {
            boolean over = change.proposal().isOver(nowNanos);
            if (!over && change.isWanted()) return false;
            refuse(change, over ? Refusal.DEADLINE_EXCEEDED : Refusal.CANCELED);
            return true;
        });
        taken.removeIf(change -> {
            if (!pending.waits(change.proposal().id())) return true;
            if (!change.proposal().isOver(nowNanos) && nowNanos - change.takenNanos() < timeoutNanos) return false;
            refuse(change, whyLost.apply(change.takenNanos()));
            return true;
        });
    }

    private void refuse(Change change, Refusal why) {
        long id = change.proposal().id();
        if (change.from() == raft.id()) {
            fail(id, why);
        } else if (raft.role() == Role.LEADER) {
            transport.send(List.of(new ChangeRefusal(id, why).message(change.from(), raft.id(), raft.term())));
        }
    }

    private void fail(long id, Refusal why) {
        Proposal own = pending.take(id);
        if (own == null) return;
        ends.counts().failedProposals.increment();
        own.completion().complete(new Outcome.Refused(why));
    }

    /** Discards all changes. Waiting callers get their responses through {@link PendingCalls}. */
    void clear() {
        waiting.clear();
        taken.clear();
    }

    int size() {
        return waiting.size() + taken.size();
    }
}
