package io.binnacle.member.replication.applyloop;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.slowrequests.SlowRequests;

/**
 * Records the outcomes and latencies of this member's requests. Shared by the consensus and apply agents.
 *
 * @param timeoutNanos the time from a proposal's start to its deadline
 */
public record RequestEnds(MemberCounts counts, SlowRequests slow, long timeoutNanos) {

    void answered(Proposal proposal, RaftRequest.Kind kind, long nowNanos) {
        if (proposal.deadlineNanos() == Proposal.PATIENT) return;
        counts.proposed.observe(kind, true, nowNanos - (proposal.deadlineNanos() - timeoutNanos));
    }

    /**
     * Records an abandoned proposal. As in etcd, the latency metric labels it as failed only if the core never accepted
     * it.
     */
    public void gaveUp(Proposal proposal, boolean taken, long nowNanos) {
        counts.failedProposals.increment();
        if (proposal.deadlineNanos() == Proposal.PATIENT) return;
        counts.proposed.observe(
                RaftRequest.decode(proposal.entry()).kind(),
                taken,
                nowNanos - (proposal.deadlineNanos() - timeoutNanos));
    }
}
