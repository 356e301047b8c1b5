package io.binnacle.member.replication.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.PendingCalls;
import io.binnacle.member.replication.applyloop.Proposal;
import io.binnacle.member.replication.applyloop.RequestEnds;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds this member's proposals until the core accepts them, and times out those that wait too long. As in etcd,
 * proposals wait while there is no leader. Part of the consensus agent.
 */
final class ProposalQueue {

    /**
     * Maximum entry data that a follower forwards in one turn, which the last entry may exceed. Its responses to
     * heartbeats travel behind it, and a leader that misses those steps down.
     */
    private final long forwardBytesMax;

    private final int waitingMax;
    private final RaftNode raft;
    private final PendingCalls pending;
    private final Transport transport;
    private final ForwardWindow window;
    private final Clock clock;
    private final RequestEnds ends;
    private final long timeoutNanos;
    private final long electionNanos;
    private final List<Proposal> submitted = new ArrayList<>();
    private final List<Bytes> commands = new ArrayList<>();
    private final ArrayDeque<Proposal> waiting = new ArrayDeque<>();
    private final MemberChanges changes;
    /** Whether any queued proposal is from an earlier turn, so that it may have ended. */
    private boolean waited;
    /** The entry data that the core has taken in this turn. */
    private long turnBytes;

    private long electedNanos = Long.MIN_VALUE;

    ProposalQueue(ConsensusContext context) {
        this.forwardBytesMax = Math.max(1, context.world().limits().raft().messageBytesMax());
        this.waitingMax = context.world().limits().waitingCalls();
        this.raft = context.raft();
        this.pending = context.pending();
        this.transport = context.transport();
        this.window = new ForwardWindow(context);
        this.clock = context.world().clock();
        this.ends = context.ends();
        this.timeoutNanos = context.setup().timing().requestTimeoutNanos();
        this.electionNanos = context.setup().timing().electionNanos();
        this.changes = new MemberChanges(context, this::timeout);
    }

    void add(Proposal proposal) {
        pending.add(proposal);
        if (waiting.size() < waitingMax) {
            waiting.add(proposal);
        } else {
            refuse(proposal, Refusal.TOO_MANY_REQUESTS);
        }
    }

    /** The queued membership changes. */
    MemberChanges changes() {
        return changes;
    }

    /** Handles a proposal forwarded by another member. */
    void forwarded(Message proposal) {
        if (changes.hold(proposal, clock.nanoTime())) return;
        turnBytes += proposal.entries().dataBytes();
        raft.step(proposal);
    }

    /** Called when this member becomes leader. */
    void elected() {
        electedNanos = clock.nanoTime();
    }

    /**
     * Whether proposals are being accepted: this member leads and is not transferring leadership, or another leads
     * and the way to it has room.
     */
    boolean taken() {
        long leader = raft.leader();
        if (leader == raft.id()) return !raft.handsOver();
        return leader != NodeId.NONE && turnBytes < forwardBytesMax && transport.takesProposals(leader);
    }

    /** Submits the queued proposals that are being accepted, and ends the turn. */
    void propose() {
        if (changes.size() > 0) changes.propose(clock.nanoTime());
        if (!waiting.isEmpty() && taken()) submit(raft.leader() == raft.id() ? Long.MAX_VALUE : forwardBytesMax);
        waited = !waiting.isEmpty();
        turnBytes = 0;
    }

    private void submit(long bytesMax) {
        boolean forwards = raft.leader() != raft.id();
        long room = forwards ? window.roomBytes(raft.term(), nextBytes()) : Long.MAX_VALUE;
        long before = turnBytes;
        while (!waiting.isEmpty() && turnBytes < bytesMax && turnBytes - before + nextBytes() <= room) {
            Proposal proposal = waiting.remove();
            if (!Leadership.stands(proposal.term(), raft)) {
                refuse(proposal, Refusal.PROPOSAL_DROPPED);
            } else if (!waited || pending.waits(proposal.id())) {
                submitted.add(proposal);
                commands.add(proposal.entry());
                turnBytes += proposal.entry().length();
            }
        }
        if (submitted.isEmpty()) return;
        if (raft.propose(commands) != StepResult.OK) {
            for (Proposal proposal : submitted) refuse(proposal, Refusal.PROPOSAL_DROPPED);
        } else if (forwards) {
            window.add(submitted.getLast().id(), turnBytes - before);
        }
        submitted.clear();
        commands.clear();
    }

    private int nextBytes() {
        return waiting.element().entry().length();
    }

    /** Fails timed-out proposals. Those the core never accepted get a distinct error. */
    void expire(long nowNanos) {
        for (Proposal next = waiting.peek();
                next != null && next.deadlineNanos() - nowNanos <= 0;
                next = waiting.peek()) {
            waiting.poll();
            refuse(next, Refusal.DEADLINE_EXCEEDED);
        }
        pending.expire(nowNanos, this::extended, proposal -> {
            ends.gaveUp(proposal, true, nowNanos);
            return timeout(proposal.deadlineNanos() - timeoutNanos);
        });
        changes.expire(nowNanos);
    }

    /** A leader cannot lose its own entry, so what is bound to its term gets more time for as long as that lasts. */
    private long extended(Proposal proposal) {
        return proposal.term() != Leadership.ANY_TERM && Leadership.stands(proposal.term(), raft) ? timeoutNanos : 0;
    }

    /** Fails all pending proposals on shutdown. */
    void refuseAll(Refusal why) {
        pending.refuseAll(why);
        waiting.clear();
        changes.clear();
    }

    /** The number of items waiting for a leader, a response or a deadline. */
    int size() {
        return waiting.size() + changes.size() + pending.timed();
    }

    private void refuse(Proposal proposal, Refusal why) {
        Proposal own = pending.take(proposal.id());
        if (own == null) return;
        ends.gaveUp(own, false, clock.nanoTime());
        own.completion().complete(new Outcome.Refused(why));
    }

    /** The likely reason why a proposal that the core accepted after the given time has timed out. */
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
