package io.binnacle.member.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Proposals of this member between their arrival and the core, and the end of those that wait too long. Without a
 * leader they wait here, as etcd's do. A part of the consensus agent.
 */
final class ProposalQueue {

    /** Proposals that may wait for a leader; beyond, they are refused. */
    private static final int HELD_MAX = Consensus.INBOX_MAX;

    private final RaftNode raft;
    private final PendingCalls pending;
    private final Transport transport;
    private final Clock clock;
    private final RequestEnds ends;
    private final long timeoutNanos;
    private final long electionNanos;
    private final List<Bytes> commands = new ArrayList<>();
    private final ArrayDeque<Proposal> waiting = new ArrayDeque<>();
    private final MemberChanges changes;
    /** Whether some have waited for a leader. */
    private boolean leaderless;

    private long electedNanos = Long.MIN_VALUE;

    ProposalQueue(
            RaftNode raft,
            PendingCalls pending,
            Transport transport,
            Clock clock,
            MemberSetup setup,
            RequestEnds ends) {
        this.raft = raft;
        this.pending = pending;
        this.transport = transport;
        this.clock = clock;
        this.ends = ends;
        this.timeoutNanos = setup.requestTimeoutNanos();
        this.electionNanos = setup.electionNanos();
        this.changes = new MemberChanges(
                raft, new Succession(raft, transport, timeoutNanos), pending, ends, timeoutNanos, this::timeout);
    }

    void add(Proposal proposal) {
        pending.add(proposal);
        if (waiting.size() < HELD_MAX) {
            waiting.add(proposal);
        } else {
            refuse(proposal, Refusal.TOO_MANY_REQUESTS);
        }
    }

    void add(Proposal proposal, ConfChange change) {
        changes.add(proposal, change);
    }

    /** Takes a proposal that another member has forwarded. */
    void forwarded(Message proposal) {
        if (!changes.hold(proposal, clock.nanoTime())) raft.step(proposal);
    }

    /** This member has become leader. */
    void elected() {
        electedNanos = clock.nanoTime();
    }

    /**
     * Whether there is a leader to take proposals, this member or one that they are forwarded to, and it is not about
     * to hand over.
     */
    boolean taken() {
        return raft.leader() != NodeId.NONE && !raft.handsOver();
    }

    /** Hands over what waits, if it is taken. */
    void propose() {
        if (changes.size() > 0) changes.propose(clock.nanoTime());
        if (waiting.isEmpty()) return;
        if (!taken()) {
            leaderless = true;
            return;
        }
        for (Proposal proposal : waiting) {
            if (proposal.term() != Proposal.ANY_TERM
                    && !(raft.role() == Role.LEADER && raft.term() == proposal.term())) {
                refuse(proposal, Refusal.PROPOSAL_DROPPED);
                continue;
            }
            // One that has just come has not been answered: only those that waited are looked for.
            if (!leaderless || pending.waits(proposal.id())) commands.add(proposal.entry());
        }
        leaderless = false;
        if (!commands.isEmpty() && raft.propose(commands) != StepResult.OK) {
            for (Proposal proposal : waiting) refuse(proposal, Refusal.PROPOSAL_DROPPED);
        }
        commands.clear();
        waiting.clear();
    }

    /** Ends those whose time is over: what the core has not even taken says so. */
    void expire(long nowNanos) {
        for (Proposal next = waiting.peek();
                next != null && next.deadlineNanos() - nowNanos <= 0;
                next = waiting.peek()) {
            waiting.poll();
            refuse(next, Refusal.DEADLINE_EXCEEDED);
        }
        pending.expire(nowNanos, proposal -> {
            ends.gaveUp(proposal, true, nowNanos);
            return timeout(proposal.deadlineNanos() - timeoutNanos);
        });
        changes.expire(nowNanos);
    }

    /** Answers all that wait: the member stops. */
    void refuseAll(Refusal why) {
        pending.refuseAll(why);
        waiting.clear();
        changes.clear();
    }

    /** How much is kept here for a leader, an answer or a deadline. */
    int size() {
        return waiting.size() + changes.size() + pending.timed();
    }

    private void refuse(Proposal proposal, Refusal why) {
        Proposal own = pending.take(proposal.id());
        if (own == null) return;
        ends.gaveUp(own, false, clock.nanoTime());
        own.completion().complete(new Outcome.Refused(why));
    }

    /** Why what the core accepted after that time probably came to nothing. */
    private Refusal timeout(long began) {
        boolean elected = electedNanos != Long.MIN_VALUE;
        if (elected && began - (electedNanos - 2 * electionNanos) > 0 && began - electedNanos < 0) {
            return Refusal.TIMEOUT_LEADER_FAIL;
        }
        long leader = raft.leader();
        if (leader == NodeId.NONE) return Refusal.TIMEOUT;
        boolean connected = leader == raft.id() ? quorumSince(began) : connectedSince(leader, began);
        return connected ? Refusal.TIMEOUT : Refusal.TIMEOUT_CONNECTION_LOST;
    }

    private boolean quorumSince(long nanos) {
        ConfState members = raft.confState();
        int connected = 0;
        for (long voter : members.voters()) {
            if (voter == raft.id() || connectedSince(voter, nanos)) connected++;
        }
        return connected > members.voters().size() / 2;
    }

    private boolean connectedSince(long id, long nanos) {
        long since = transport.activeSince(id);
        return since != Transport.INACTIVE && since - nanos <= 0;
    }
}
