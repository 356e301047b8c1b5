package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.SlowRequests;

/**
 * Counts what becomes of requests of this member, and how long it took. A part of the consensus and the apply agent.
 */
final class RequestEnds {

    private final MemberCounts counts;
    private final SlowRequests slow;
    private final long timeoutNanos;

    /** {@code timeoutNanos} lies between the beginning of a proposal and its deadline. */
    RequestEnds(MemberCounts counts, SlowRequests slow, long timeoutNanos) {
        this.counts = counts;
        this.slow = slow;
        this.timeoutNanos = timeoutNanos;
    }

    MemberCounts counts() {
        return counts;
    }

    /** An entry was carried out. */
    void applied(RaftRequest request, Outcome outcome, long nanos) {
        slow.applied(request, outcome, nanos);
    }

    /** Who waited for it was told. */
    void answered(Proposal proposal, RaftRequest.Kind kind, long nowNanos) {
        if (proposal.deadlineNanos() == Proposal.PATIENT) return;
        counts.proposed.observe(kind, true, nowNanos - (proposal.deadlineNanos() - timeoutNanos));
    }

    /** A proposal was given up; as in etcd's series it counts as failed only if the core had not taken it. */
    void gaveUp(Proposal proposal, boolean taken, long nowNanos) {
        counts.failedProposals.increment();
        // a change of the membership
        if (proposal.entry().isEmpty() || proposal.deadlineNanos() == Proposal.PATIENT) return;
        counts.proposed.observe(
                RaftRequest.decode(proposal.entry()).kind(),
                taken,
                nowNanos - (proposal.deadlineNanos() - timeoutNanos));
    }
}
