package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;

/** An entry's outcome and the proposal waiting for it. */
record Answer(Proposal proposal, RaftRequest.Kind kind, Outcome outcome) {

    /** Returns a copy with a refusal as its outcome. */
    Answer with(Refusal why) {
        return new Answer(proposal, kind, new Outcome.Refused(why));
    }

    void tell() {
        proposal.completion().complete(outcome);
    }
}
