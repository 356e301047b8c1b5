package io.binnacle.member.consensus;

import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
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
 * Changes of the membership on their way into the log. A leader makes an empty entry of one that it is given before the
 * last one is applied, and nobody is ever told; so they wait here and go one after the other. What the core has taken
 * may still be lost with its leader, or at a leader that does not wait: it is given up after the request timeout. A
 * part of the consensus agent.
 */
final class MemberChanges {

    /** Of this member's callers, and likewise of other members. */
    static final int CHANGES_MAX = 1024;

    /** {@code takenNanos} is when the core took it. */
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
    /** Not given to the core, oldest first. Each has the deadline of its caller. */
    private final ArrayDeque<Change> waiting = new ArrayDeque<>();
    /** Given to the core and perhaps answered meanwhile. */
    private final List<Change> taken = new ArrayList<>();
    /** Proposals that other members have forwarded to this leader. */
    private final ArrayDeque<Message> forwarded = new ArrayDeque<>();

    /** {@code whyLost} says why one came to nothing that the core took at that time. */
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

    /** Keeps a proposal of another member if it is a change that cannot be made now; false: it is for the core. */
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

    /** Whether a change may be made now, by this leader or the one that it is forwarded to. */
    private boolean isFree(MembershipChange change, long nowNanos) {
        return raft.admitsConfChanges() && !raft.handsOver() && !succession.comesBefore(change, nowNanos);
    }

    /** Hands over what may go now. */
    void propose(long nowNanos) {
        // Whoever sent them gives them up in time; what a lead was handed over for goes on to the next leader.
        if (raft.role() != Role.LEADER && !succession.isRecent(nowNanos)) forwarded.clear();
        while (!forwarded.isEmpty()
                && raft.leader() != NodeId.NONE
                && isFree(changeOf(forwarded.element()), nowNanos)) {
            raft.step(forwarded.remove());
        }
        while (!waiting.isEmpty()
                && raft.leader() != NodeId.NONE
                && isFree(waiting.element().change(), nowNanos)) {
            Change next = waiting.remove();
            if (!next.isWanted()) {
                refuse(next, false, Refusal.CANCELED, nowNanos);
            } else if (raft.proposeConfChange(next.change()) == StepResult.OK) {
                taken.add(new Change(next.proposal(), next.change(), nowNanos));
            } else {
                refuse(next, false, Refusal.PROPOSAL_DROPPED, nowNanos);
            }
        }
    }

    /** Ends those whose time is over, and forgets those that were answered. */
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

    /** Forgets all; waiting callers are answered through {@link PendingCalls}. */
    void clear() {
        waiting.clear();
        taken.clear();
        forwarded.clear();
    }

    /** How many are here. */
    int size() {
        return waiting.size() + taken.size() + forwarded.size();
    }
}
