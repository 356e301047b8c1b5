package io.binnacle.member.consensus;

import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.applyloop.PendingCalls;
import io.binnacle.member.applyloop.Proposal;
import io.binnacle.member.applyloop.RequestEnds;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Queues membership changes for the log. A leader silently replaces a change with an empty entry if the previous one is
 * not yet applied, so changes are proposed one at a time. A change the core has accepted can still be lost if its
 * leader fails or does not queue changes; it fails after the request timeout. Part of the consensus agent.
 */
final class MemberChanges {

    /** Applies separately to local and forwarded changes. */
    static final int CHANGES_MAX = 1024;

    /** {@code takenNanos} is when the core accepted the change. */
    private record Change(Proposal proposal, ConfChange change, long takenNanos) {

        boolean isWanted() {
            return proposal.completion().wanted();
        }
    }

    private final RaftNode raft;
    private final Succession succession;
    private final PendingCalls pending;
    private final RequestEnds ends;
    private final long timeoutNanos;
    private final LongFunction<Refusal> whyLost;
    /** Changes not yet submitted to the core, oldest first. Each has its caller's deadline. */
    private final ArrayDeque<Change> waiting = new ArrayDeque<>();
    /** Changes submitted to the core; some may already have completed. */
    private final List<Change> taken = new ArrayList<>();
    /** Proposals that other members have forwarded to this leader. */
    private final ArrayDeque<Message> forwarded = new ArrayDeque<>();

    /** {@code whyLost} gives the failure reason for a lost change from the time the core accepted it. */
    MemberChanges(
            RaftNode raft,
            Succession succession,
            PendingCalls pending,
            RequestEnds ends,
            long timeoutNanos,
            LongFunction<Refusal> whyLost) {
        this.raft = raft;
        this.succession = succession;
        this.pending = pending;
        this.ends = ends;
        this.timeoutNanos = timeoutNanos;
        this.whyLost = whyLost;
    }

    void add(Proposal proposal, ConfChange change) {
        if (waiting.size() + taken.size() >= CHANGES_MAX) {
            proposal.completion().complete(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
            return;
        }
        pending.addPatient(proposal);
        waiting.add(new Change(proposal, change, 0));
    }

    /**
     * Queues a forwarded proposal if it is a membership change that must wait. Returns false if the caller should pass
     * it to the core.
     */
    boolean hold(Message proposal, long nowNanos) {
        EntrySlice entries = proposal.entries();
        if (entries.size() != 1 || !entries.get(0).changesMembership() || isFree(changeOf(proposal), nowNanos)) {
            return false;
        }
        return forwarded.size() < CHANGES_MAX && forwarded.add(proposal);
    }

    private static MembershipChange changeOf(Message proposal) {
        Entry entry = proposal.entries().get(0);
        return MembershipChange.of(entry.type(), entry.data());
    }

    /** Whether a change can be proposed now, to this leader or by forwarding. */
    private boolean isFree(MembershipChange change, long nowNanos) {
        return raft.admitsConfChanges() && !raft.handsOver() && !succession.comesBefore(change, nowNanos);
    }

    /** Submits the queued changes that can proceed. */
    void propose(long nowNanos) {
        // A former leader drops forwarded changes and lets their senders time out. If it transferred leadership for a
        // change, they go on to the new leader.
        if (raft.role() != Role.LEADER && !succession.isRecent(nowNanos)) forwarded.clear();
        while (!forwarded.isEmpty()
                && raft.leader() != NodeId.NONE
                && isFree(changeOf(forwarded.element()), nowNanos)) {
            raft.step(forwarded.remove());
        }
        while (!waiting.isEmpty() && raft.leader() != NodeId.NONE) {
            Change next = waiting.element();
            boolean stands = Leadership.stands(next.proposal().term(), raft);
            if (stands && !isFree(next.change(), nowNanos)) return;
            waiting.remove();
            if (!next.isWanted()) {
                refuse(next, false, Refusal.CANCELED, nowNanos);
            } else if (!stands) {
                refuse(next, false, Refusal.NOT_LEADER, nowNanos);
            } else if (raft.proposeConfChange(next.change()) == StepResult.OK) {
                taken.add(new Change(next.proposal(), next.change(), nowNanos));
            } else {
                refuse(next, false, Refusal.PROPOSAL_DROPPED, nowNanos);
            }
        }
    }

    /** Fails changes that have timed out and discards completed ones. */
    void expire(long nowNanos) {
        waiting.removeIf(change -> {
            boolean over = change.proposal().isOver(nowNanos);
            if (!over && change.isWanted()) return false;
            refuse(change, false, over ? Refusal.DEADLINE_EXCEEDED : Refusal.CANCELED, nowNanos);
            return true;
        });
        taken.removeIf(change -> {
            if (!pending.waits(change.proposal().id())) return true;
            if (!change.proposal().isOver(nowNanos) && nowNanos - change.takenNanos() < timeoutNanos) return false;
            refuse(change, true, whyLost.apply(change.takenNanos()), nowNanos);
            return true;
        });
    }

    private void refuse(Change change, boolean byCore, Refusal why, long nowNanos) {
        Proposal own = pending.take(change.proposal().id());
        if (own == null) return;
        ends.gaveUp(own, byCore, nowNanos);
        own.completion().complete(new Outcome.Refused(why));
    }

    /** Discards all changes. Waiting callers get their responses through {@link PendingCalls}. */
    void clear() {
        waiting.clear();
        taken.clear();
        forwarded.clear();
    }

    int size() {
        return waiting.size() + taken.size() + forwarded.size();
    }
}
