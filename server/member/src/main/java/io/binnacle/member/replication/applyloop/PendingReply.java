package io.binnacle.member.replication.applyloop;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;

/** An entry's outcome and the proposal waiting for it. */
record PendingReply(Proposal proposal, RaftRequest.Kind kind, Outcome outcome) {

    PendingReply with(Refusal why) {
        return new PendingReply(proposal, kind, new Outcome.Refused(why));
    }

    void tell() {
        proposal.completion().complete(outcome);
    }
}
